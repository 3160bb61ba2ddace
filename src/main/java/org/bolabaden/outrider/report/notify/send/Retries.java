package org.bolabaden.outrider.report.notify.send;

import java.time.Duration;

/**
 * The pause before a failed delivery is retried: one second, doubled with each failure in a row, and at most five
 * minutes.
 */
final class Retries {
    private static final Duration FIRST = Duration.ofSeconds(1);
    private static final Duration LONGEST = Duration.ofMinutes(5);
    private static final int DOUBLINGS_TO_LONGEST = 9;

    private Retries() {}

    /**
     * Returns the pause after a number of failures in a row (1 or more). A longer pause that the receiver asked for
     * takes precedence.
     */
    static Duration after(int failures, Outcome.Failed last) {
        Duration own = FIRST.multipliedBy(1L << Math.min(failures - 1, DOUBLINGS_TO_LONGEST));
        Duration bounded = own.compareTo(LONGEST) > 0 ? LONGEST : own;
        return last.retryAfter().filter(asked -> asked.compareTo(bounded) > 0).orElse(bounded);
    }
}
