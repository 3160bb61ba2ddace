package org.bolabaden.outrider.alone;

/** Each server refuses requests beyond {@code perSecond} at once, with that status. */
record RateLimit(double perSecond, int status) {
    static final RateLimit NONE = new RateLimit(0, 0);

    static final String REASON = "Too Many Requests";
    static final double BURST_SECONDS = 2;

    /** Leaves each server a little more than its share, if the servers are equal. */
    static RateLimit draw(Dice dice, DrawnBackend backend, int rate) {
        boolean equal = backend.servers().size() > 1
                && backend.servers().stream().distinct().count() == 1;
        return backend.canBeWeighted() && equal && rate > 4 && dice.percent(45)
                ? new RateLimit(dice.oneOf(1.15, 1.3) * rate / backend.servers().size(), dice.oneOf(429, 429, 503))
                : NONE;
    }

    boolean exists() {
        return perSecond > 0;
    }

    /** A token bucket. */
    final class Bucket {
        private double tokens = perSecond * BURST_SECONDS;
        private long filledNanos = System.nanoTime();

        boolean take() {
            long now = System.nanoTime();
            tokens = Math.min(perSecond * BURST_SECONDS, tokens + perSecond * (now - filledNanos) / 1e9);
            filledNanos = now;
            if (tokens < 1) {
                return false;
            }
            tokens--;
            return true;
        }
    }
}
