package org.bolabaden.outrider.core.health.probe.engine;

import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * Spreads the first checks of new backends. Each gets a slot, in order, within the first interval, or 20 ms if that is
 * shorter. So three backends are known within 60 ms, and a thousand do not start as one burst that recurs at every
 * interval. The first check starts at once. The others start at a random time in the first half of their slot, so that
 * nodes that start together do not check in step.
 */
final class StartStagger {
    private static final long NANOS_PER_BACKEND = Duration.ofMillis(20).toNanos();

    private StartStagger() {}

    /**
     * The delay of the first check in nanoseconds.
     *
     * @param index which of the new backends, from 0
     * @param count how many new backends there are
     * @param interval its regular interval in nanoseconds
     */
    static long firstDelay(int index, int count, long interval, RandomGenerator random) {
        if (index == 0) {
            return 0;
        }
        long window = Math.min(interval, count * NANOS_PER_BACKEND);
        return (long) (window * ((index + random.nextDouble() / 2) / count));
    }
}
