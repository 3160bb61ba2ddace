package org.bolabaden.outrider.core.health.weights;

/**
 * Moves one server's share. All times are seconds.
 *
 * <p>The share has a level, which follows what the server deserves: fast in its first second, and calmly from then on.
 * That alone would swing between all and nothing wherever the server is needed, because a queue shows in the responses
 * only when it has passed. So the queues of this moment correct it, as with {@code leastconn}.
 */
final class WeightFeedbackLoop {
    // These speeds are parts of the remaining way in a second.
    private static final double FIRST_SPEED = 3;
    private static final double CALM_SPEED = 0.3;
    // From a trickle, the whole share takes five seconds at least.
    private static final double MAX_RISE = 0.22;
    private static final double MAX_CORRECTION = 0.9;

    private double level = 1;
    private double share = 1;
    private double age;

    /**
     * What the share is moved by.
     *
     * @param deserved above 1 for a server that does better than it must
     * @param min the share below which it must not fall
     * @param correction the change of the share that would even out the queues
     * @param lag how many times longer than usual a change takes to show
     */
    record Pull(double deserved, double min, double correction, double lag) {}

    /** Lowers the level without delay. */
    void cut(Pull pull) {
        level = Math.min(level, pull.deserved());
    }

    void follow(Pull pull, double elapsed) {
        double time = elapsed / pull.lag();
        age += time;
        boolean farTooHigh = level > 3 * pull.deserved();
        double speed = (farTooHigh ? 3 : 1) * CALM_SPEED + FIRST_SPEED / pull.lag() * Math.exp(-age);
        level += Math.min(MAX_RISE * time, (pull.deserved() - level) * (1 - Math.exp(-speed * time)));
        share = Math.clamp(level + Math.max(pull.correction(), -level * MAX_CORRECTION), pull.min(), 1);
    }

    double level() {
        return level;
    }

    double share() {
        return share;
    }

    boolean isWhole() {
        return level >= 1;
    }
}
