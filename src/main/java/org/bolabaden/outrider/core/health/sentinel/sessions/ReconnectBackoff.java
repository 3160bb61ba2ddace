package org.bolabaden.outrider.core.health.sentinel.sessions;

import java.time.Duration;
import org.bolabaden.outrider.support.time.Backoff;

/** How long a session with a Sentinel or a Redis server waits before it connects again. Pure. */
final class ReconnectBackoff {
    private static final Duration FIRST = Duration.ofMillis(100);
    // The wait is a random 50 to 100 % of the full delay, so that the nodes do not all reconnect at once.
    private static final double MIN_SHARE = 0.5;

    private ReconnectBackoff() {}

    /**
     * Returns how long to wait before the next attempt to connect.
     *
     * @param failures how many attempts in a row have failed; with none, the next attempt starts at once
     * @param max the upper limit of the wait
     * @param random a random number from 0 to 1
     */
    static Duration after(int failures, Duration max, double random) {
        if (failures == 0) {
            return Duration.ZERO;
        }
        Duration full = new Backoff(FIRST, max).after(failures);
        return Duration.ofNanos((long) (full.toNanos() * (MIN_SHARE + (1 - MIN_SHARE) * random)));
    }
}
