package org.bolabaden.outrider.watch;

import java.time.Duration;
import java.time.Instant;

/**
 * Makes all checks with the same period due at the same instant: waking up for a check costs more than the check. Pure.
 *
 * @param phase in milliseconds, different on each node
 */
record Beat(int phase) {
    // The engine may start a check 17 ms early.
    private static final long EARLY_MILLIS = 20;

    /** The time from the start of a check to the next beat. */
    Duration next(Duration period, Instant from) {
        long millis = period.toMillis();
        return Duration.ofMillis(
                millis + EARLY_MILLIS - Math.floorMod(from.toEpochMilli() + phase + EARLY_MILLIS, millis));
    }
}
