package org.bolabaden.outrider.core.health.probe;

import java.time.Duration;

/**
 * A snapshot of the probe engine's counters, read one after the other.
 *
 * @param backends how many backends are on the schedule
 * @param inFlight how many checks have a connection open now
 * @param postponed how often a check was put off for lack of a descriptor or a process
 * @param sinceLastIteration the time since the loop's last iteration. Even an idle loop iterates each second, so a much
 *     longer time means that it hangs.
 */
public record ProbeStatistics(long backends, long inFlight, long postponed, Duration sinceLastIteration) {
    // The probe loop iterates at least once a second. Ten seconds without an iteration mean a hang, not a busy machine.
    private static final Duration HUNG = Duration.ofSeconds(10);

    /** Returns true if the probe loop is running. */
    public boolean isChecking() {
        return sinceLastIteration.compareTo(HUNG) < 0;
    }
}
