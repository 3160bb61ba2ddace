package org.bolabaden.outrider.core.health.followed;

import java.time.Duration;
import java.util.Optional;

/**
 * The pace of HAProxy's own health check of a server, in a file that the user wrote.
 *
 * @param fall how many failures in a row take the server out
 * @param interval the pause between these failures; empty if the file cannot be read
 * @param deliberate whether the file has a {@code fall} for a check that asks for more than a connection
 */
public record HaproxyCheckTiming(long fall, Optional<Duration> interval, boolean deliberate) {
    public static final Duration DEFAULT_INTERVAL = Duration.ofSeconds(2);

    /** Returns how long an outage must last at least, before HAProxy takes the server out. */
    public Duration minFall() {
        return interval.orElse(Duration.ZERO).multipliedBy(Math.max(0, fall - 1));
    }

    /** Returns the time within which HAProxy takes a failing server out. */
    public Duration maxFall() {
        return interval.orElse(DEFAULT_INTERVAL).multipliedBy(fall);
    }
}
