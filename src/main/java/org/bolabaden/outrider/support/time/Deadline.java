package org.bolabaden.outrider.support.time;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * The moment at which a wait ends or some work is due. It lies on the monotonic clock, so setting the system's time
 * does not move it. It means nothing to another process: never store it, send it, or keep it in a static field.
 */
public final class Deadline {
    // About 146 years. A longer wait, such as for a drain that ends in the year 9999, counts as this long.
    private static final long MAX_NANOS = Long.MAX_VALUE / 2;

    // Values of System.nanoTime() may wrap around, so only their differences are compared.
    private final long nanoTime;

    private Deadline(long nanoTime) {
        this.nanoTime = nanoTime;
    }

    /**
     * Returns a deadline that has just passed: for work that is due at once, or to count later deadlines from with
     * {@link #plus}.
     */
    public static Deadline now() {
        return new Deadline(System.nanoTime());
    }

    /** Returns the deadline that passes this long from now. */
    public static Deadline after(Duration wait) {
        return now().plus(wait);
    }

    /** Returns the deadline that passes this long after this one. */
    public Deadline plus(Duration longer) {
        return new Deadline(nanoTime + Math.clamp(TimeUnit.NANOSECONDS.convert(longer), -MAX_NANOS, MAX_NANOS));
    }

    /** Returns true from the moment of the deadline on. */
    public boolean hasPassed() {
        return System.nanoTime() - nanoTime >= 0;
    }

    /** Returns the time until the deadline, or zero if it has passed. */
    public Duration remaining() {
        return Duration.ofNanos(Math.max(0, nanoTime - System.nanoTime()));
    }
}
