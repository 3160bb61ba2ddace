package org.bolabaden.outrider.core.health.weights;

/**
 * How many requests queue at one server now. Its responses would tell that only when the queue has passed. All times
 * are seconds.
 */
final class ServerQueueEstimator {

    private static final double RATE_MEMORY = 3;
    private static final double STANDING_MEMORY = 15;

    private final Ewma rate = new Ewma();
    // Requests that wait without making the responses slow, such as long polls. At first, all are taken for such.
    private double standing = Double.MAX_VALUE;
    private double waiting;

    void add(ServerTrafficSample sample, double time, double elapsed) {
        double now = (double) sample.waiting();
        rate.fade(elapsed / RATE_MEMORY);
        rate.add((double) sample.times().responses(), elapsed);
        standing = Math.min(standing, now);
        standing = Math.clamp(
                standing + (now - rate.mean() * time - standing) * Math.min(1, elapsed / STANDING_MEMORY), 0, now);
        waiting = now - standing;
    }

    /** Returns how many more requests wait than expected. */
    double beyond(double expected) {
        return Math.max(-1, waiting - expected);
    }

    /** Returns the responses a second. */
    double rate() {
        return rate.mean();
    }
}
