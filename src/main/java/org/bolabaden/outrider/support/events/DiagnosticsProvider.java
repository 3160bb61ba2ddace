package org.bolabaden.outrider.support.events;

import java.time.Instant;
import java.util.List;

/**
 * A stage that knows of faults by itself. The overview asks every stage of the sidecar that implements this interface,
 * so a new cause reaches {@code status}, the page and the incidents without any wiring.
 */
@FunctionalInterface
public interface DiagnosticsProvider {
    /**
     * Returns what is wrong now. Called every second and from any thread, so it reads what the stage already knows and
     * never blocks.
     *
     * @param now will do as a cause's start: the history remembers when it first saw each kind and subject
     */
    List<Cause> causes(Instant now);
}
