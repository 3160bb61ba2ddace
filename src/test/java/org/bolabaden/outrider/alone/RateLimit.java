package org.bolabaden.outrider.alone;

/** Each server refuses requests beyond {@code perSecond} at once with that status, or has them wait without one. */
record RateLimit(double perSecond, int status) {
    static final RateLimit NONE = new RateLimit(0, 0);

    static final String REASON = "Too Many Requests";
    static final double BURST_SECONDS = 2;

    /** Leaves each server a little more than its share, or twice that and a queue, if the servers are equal. */
    static RateLimit draw(Dice dice, DrawnBackend backend, int rate) {
        boolean equal = backend.servers().size() > 1
                && backend.servers().stream().distinct().count() == 1;
        if (!backend.canBeWeighted() || !equal) {
            return NONE;
        }
        if (rate > 4 && dice.percent(45)) {
            return new RateLimit(
                    dice.oneOf(1.15, 1.3) * rate / backend.servers().size(), dice.oneOf(429, 429, 503));
        }
        return rate >= 4 && backend.number() % 2 == 1
                ? new RateLimit(2.0 * rate / backend.servers().size(), 0)
                : NONE;
    }

    boolean queues() {
        return exists() && status == 0;
    }

    boolean exists() {
        return perSecond > 0;
    }

    /** A token bucket. */
    final class Bucket {
        private double tokens = perSecond * BURST_SECONDS;
        private long filledNanos = System.nanoTime();

        /** Returns how many seconds the request would have to wait. A refused one takes no place in the queue. */
        double take() {
            long now = System.nanoTime();
            tokens = Math.min(perSecond * BURST_SECONDS, tokens + perSecond * (now - filledNanos) / 1e9);
            filledNanos = now;
            double wait = Math.max(0, 1 - tokens) / perSecond;
            tokens -= wait == 0 || queues() ? 1 : 0;
            return wait;
        }
    }
}
