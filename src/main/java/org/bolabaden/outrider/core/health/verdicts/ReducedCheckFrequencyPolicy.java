package org.bolabaden.outrider.core.health.verdicts;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import org.bolabaden.outrider.core.config.values.BackendId;

/** Lets this node check a backend less often while its verdict agrees with the nodes that check it closely. */
@FunctionalInterface
public interface ReducedCheckFrequencyPolicy {
    /** The pacing that checks every backend at its own interval. */
    ReducedCheckFrequencyPolicy CLOSE = (backend, settled) -> Optional.empty();

    /**
     * Returns the time between checks while nothing contradicts the verdict. Called after each check; must be quick.
     *
     * @param settled the verdict, up or down
     * @return the shortest time to the next check; empty for the backend's own interval
     */
    Optional<Duration> pace(BackendId backend, BackendVerdict.Status settled);

    /** Returns a pacing that asks {@code other} about each healthy backend for which this one sets no pace. */
    default ReducedCheckFrequencyPolicy orWhileUp(Function<BackendId, Optional<Duration>> other) {
        return (backend, settled) -> {
            Optional<Duration> own = pace(backend, settled);
            return own.isPresent() || settled != BackendVerdict.Status.UP ? own : other.apply(backend);
        };
    }
}
