package org.bolabaden.outrider.health.sentinel;

import java.time.Duration;

/**
 * How long to wait before the next attempt to connect: doubled after each failure, up to a limit. Pure.
 *
 * @param failures how many attempts in a row have failed
 */
record Backoff(int failures) {
    /** The backoff before any failure: the next attempt starts at once. */
    static final Backoff NONE = new Backoff(0);

    private static final Duration FIRST = Duration.ofMillis(100);
    private static final int MOST_DOUBLINGS = 10;
    // The wait is a random 50 to 100 % of the full delay, so that the nodes do not all reconnect at once.
    private static final double LEAST = 0.5;

    Backoff failed() {
        return new Backoff(failures + 1);
    }

    /**
     * Returns how long to wait before the next attempt to connect.
     *
     * @param longest the upper limit of the wait
     * @param random a random number from 0 to 1
     */
    Duration wait(Duration longest, double random) {
        if (failures == 0) {
            return Duration.ZERO;
        }
        Duration full = FIRST.multipliedBy(1L << Math.min(failures - 1, MOST_DOUBLINGS));
        Duration limited = full.compareTo(longest) > 0 ? longest : full;
        return Duration.ofNanos((long) (limited.toNanos() * (LEAST + (1 - LEAST) * random)));
    }
}
