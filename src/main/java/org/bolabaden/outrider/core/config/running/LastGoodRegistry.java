package org.bolabaden.outrider.core.config.running;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.bolabaden.outrider.core.config.Registry;

/**
 * A registry that is or was in force.
 *
 * @param since when it took effect
 */
public record LastGoodRegistry(Registry registry, Instant since) {
    /** Returns the version and the time, such as {@code 0123456789ab of 2026-01-31T12:00:00Z}. */
    @Override
    public String toString() {
        return registry.version() + " of " + since.truncatedTo(ChronoUnit.SECONDS);
    }
}
