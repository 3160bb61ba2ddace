package org.bolabaden.outrider.features.fleet.discovery.connectivity;

import java.time.Duration;
import java.time.Instant;

/**
 * Makes all checks with the same period due at the same instant: waking up for a check costs more than the check. Pure.
 *
 * @param phase in milliseconds, different on each node
 */
record BatchedProbeSchedule(int phase) {
    // The probe engine may start a check up to 17 ms before it is due. Without this margin, the next check would be
    // scheduled for that same due time instead of one period later.
    private static final long EARLY_MILLIS = 20;

    /** Returns the schedule whose instants come this much later. */
    BatchedProbeSchedule later(Duration by) {
        return new BatchedProbeSchedule(phase - (int) by.toMillis());
    }

    /** Returns the time from the start of a check to the next instant at which all checks with that period are due. */
    Duration next(Duration period, Instant from) {
        long millis = period.toMillis();
        return Duration.ofMillis(
                millis + EARLY_MILLIS - Math.floorMod(from.toEpochMilli() + phase + EARLY_MILLIS, millis));
    }
}
