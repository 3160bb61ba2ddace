package org.bolabaden.outrider.features.alerts.messages;

import java.time.Duration;
import java.time.Instant;

/**
 * Limits the messages to a receiver. No hour has more than the limit, and a storm at the start of an hour does not
 * silence the rest of it.
 *
 * <p>A bucket holds half of the limit, and as much again flows in over an hour. So any hour has at most what was in the
 * bucket and what flowed in: the limit. With a limit of 20, ten go at once and one each six minutes after them. A limit
 * of one is a message an hour.
 *
 * @param left what is in the bucket, in messages
 * @param asOf when that amount was computed
 */
record NotificationRateLimit(double left, Instant asOf) {
    // A tolerance, so that a rounding error does not delay a message that is due exactly when the bucket has refilled.
    private static final double EPSILON = 1e-9;

    static NotificationRateLimit full(int limit, Instant now) {
        return new NotificationRateLimit(burst(limit), now);
    }

    private static int burst(int limit) {
        return (limit + 1) / 2;
    }

    private static double refill(int limit, Duration passed) {
        return passed.toNanos() * 1e-9 * Math.max(1, limit - burst(limit)) / 3_600;
    }

    /** Returns the bucket as it is at the given time. */
    NotificationRateLimit at(Instant now, int limit) {
        Duration passed = Duration.between(asOf, now);
        return passed.isNegative()
                ? this
                : new NotificationRateLimit(Math.min(burst(limit), left + refill(limit, passed)), now);
    }

    /** When the next message may go; not before {@code now}. */
    Instant next(Instant now, int limit) {
        double there = at(now, limit).left;
        if (there >= 1 - EPSILON) {
            return now;
        }
        double seconds = (1 - there) * 3_600 / Math.max(1, limit - burst(limit));
        return now.plus(Duration.ofMillis((long) Math.ceil(seconds * 1_000)));
    }

    /** Returns the bucket after one message was sent. */
    NotificationRateLimit spent(Instant now, int limit) {
        return new NotificationRateLimit(Math.max(0, at(now, limit).left - 1), now);
    }
}
