package org.bolabaden.outrider.core.health.probe;

import java.time.Duration;
import java.util.Optional;
import org.bolabaden.outrider.core.config.Backend;

/** Receives the results of checks. It is called on the loop's thread, so it must be quick and must not block. */
@FunctionalInterface
public interface ProbeListener {
    /**
     * Called when a check has ended.
     *
     * @param backend the backend as the registry has it
     * @return the time from the start of this check to the start of the next, at least 10 ms. If that time has passed
     *     already, the next check starts at once.
     */
    Duration onResult(Backend backend, ProbeResult result);

    /**
     * Called when a check starts.
     *
     * @param lateNanos how long after its due time it starts, because of our own limits; 0 or more
     */
    default void onStart(Backend backend, long lateNanos) {}

    /**
     * Called when a check that Outrider chose itself is due, so that the listener can skip it if it knows the outcome.
     *
     * @param doubted whether the check was requested outside the schedule
     * @return the time until the check is due again; empty to make it now
     */
    default Optional<Duration> skip(Backend backend, boolean doubted) {
        return Optional.empty();
    }

    /**
     * Called when a check is due and was not skipped. If it has to wait for its turn, this method and {@link #skip} are
     * called again every second.
     *
     * @param doubted whether the check was requested outside the schedule
     * @return the rate limit of the edge that the check goes through; empty if it has none
     */
    default Optional<CheckThrottlePolicy> charge(Backend backend, boolean doubted) {
        return Optional.empty();
    }

    /**
     * Returns how soon an extra check should start after a failed one, even if the next regular check still runs.
     * Called after {@link #onResult}.
     */
    default Optional<Duration> extraCheck(Backend backend, ProbeResult failed) {
        return Optional.empty();
    }
}
