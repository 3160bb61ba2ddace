package org.bolabaden.outrider.features.dns.records;

import java.time.Duration;
import java.util.Optional;

/**
 * The health of this node's own proxies. They count as dead after no good response for the configured time, and as
 * healthy again after two good responses in a row. They start as healthy, so that a start withdraws no record.
 *
 * @param failingSince the {@link System#nanoTime} of the first bad response; empty if the last response was good
 * @param dead why the proxies count as dead; empty if they do not
 * @param good the good responses in a row since they died
 */
public record LocalProxyHealth(Optional<Long> failingSince, Optional<String> dead, int good) {
    /** The state before the first check, which counts as healthy. */
    public static final LocalProxyHealth UNKNOWN = new LocalProxyHealth(Optional.empty(), Optional.empty(), 0);

    private static final int GOOD_TO_RECOVER = 2;

    /**
     * Returns the state after another check.
     *
     * @param fault why the response was bad; empty if it was good
     * @param now the current {@link System#nanoTime}
     * @param after how long checks must fail before the proxies count as dead
     */
    public LocalProxyHealth next(Optional<String> fault, long now, Duration after) {
        if (dead.isPresent()) {
            int row = fault.isPresent() ? 0 : good + 1;
            return row >= GOOD_TO_RECOVER ? UNKNOWN : new LocalProxyHealth(failingSince, dead, row);
        }
        boolean lasts =
                failingSince.filter(since -> now - since >= after.toNanos()).isPresent();
        return fault.isEmpty()
                ? UNKNOWN
                : new LocalProxyHealth(failingSince.or(() -> Optional.of(now)), lasts ? fault : Optional.empty(), 0);
    }
}
