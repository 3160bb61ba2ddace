package org.bolabaden.outrider.simulation.pool;

import java.time.Instant;
import java.time.InstantSource;
import java.util.Random;
import org.bolabaden.outrider.simulation.Time;

/** The simulated time in seconds, and the run's random numbers. */
record PoolClock(Time time, Random random) implements InstantSource {
    double now() {
        return time.now() / 1e9;
    }

    @Override
    public Instant instant() {
        return Instant.EPOCH.plusNanos(time.now());
    }

    void in(double seconds, Runnable what) {
        time.in((long) (seconds * 1e9), what);
    }

    void every(double seconds, Runnable what) {
        in(seconds, () -> {
            what.run();
            every(seconds, what);
        });
    }

    void run(double seconds) {
        time.runUntil(time.now() + (long) (seconds * 1e9));
    }
}
