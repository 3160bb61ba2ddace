package org.bolabaden.outrider.core.health.sentinel.replies;

/**
 * Sentinel's logical clock: each failover has one, and a configuration with a greater one replaces one with a smaller.
 *
 * @param value 0 and up; Sentinel counts in 64 bits without a sign, of which 63 are more than will ever be counted
 */
public record Epoch(long value) implements Comparable<Epoch> {
    /** The epoch before the first failover. */
    public static final Epoch ZERO = new Epoch(0);

    public Epoch {
        if (value < 0) {
            throw new IllegalArgumentException("not an epoch: " + value + " (0 and up)");
        }
    }

    public boolean after(Epoch other) {
        return value > other.value;
    }

    public Epoch max(Epoch other) {
        return after(other) ? this : other;
    }

    @Override
    public int compareTo(Epoch other) {
        return Long.compare(value, other.value);
    }

    @Override
    public String toString() {
        return Long.toString(value);
    }
}
