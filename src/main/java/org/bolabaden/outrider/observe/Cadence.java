package org.bolabaden.outrider.observe;

import java.time.Duration;

/**
 * Lets the periodic work of all threads fall on the same instants. A processor that wakes up has cold caches, so ten small jobs at once
 * cost much less than the same jobs one by one.
 *
 * <p>A pause is never longer than its period, so nothing is noticed later. It is at most a twentieth shorter: a thread that is out of step
 * gets there in twenty turns.
 */
public final class Cadence {
    private static final int STEPS = 20;
    // A little over 0.6 s, so that processes with neighbouring ids are far apart.
    private static final long PHASE_PER_PID = 618_033_989;

    private Cadence() {}

    /** The pause for work that repeats with that period. Each process has its own instants. */
    public static Duration pause(Duration period) {
        return Duration.ofNanos(pause(period.toNanos(), now()));
    }

    /** The time to the next instant, however near it is, for a timer that counts in milliseconds. */
    public static long millisToNext(Duration period) {
        return Math.ceilDiv(period.toNanos() - Math.floorMod(now(), period.toNanos()), 1_000_000);
    }

    private static long now() {
        return System.nanoTime() + ProcessHandle.current().pid() * PHASE_PER_PID;
    }

    static long pause(long period, long now) {
        return Math.max(period - Math.floorMod(now, period), period - period / STEPS);
    }
}
