package org.bolabaden.outrider.core.config.values;

/**
 * A server's share of its pool, in HAProxy's unit.
 *
 * @param value 0 (no new sessions) to 256
 */
public record Weight(int value) {
    /** The largest weight, which is HAProxy's upper limit. */
    public static final int MAX = 256;

    /** The weight of a backend if the registry gives none. It leaves room for both higher and lower weights. */
    public static final Weight DEFAULT = new Weight(100);

    public static final Weight ZERO = new Weight(0);

    public Weight {
        if (value < 0 || value > MAX) {
            throw new IllegalArgumentException("not a weight: " + value + " (0 to 256)");
        }
    }

    /**
     * Returns the factor by which all weights of a pool are raised, so that one of them can be lowered in fine steps.
     */
    public static int scaleFor(int heaviest) {
        return Math.ceilDiv(DEFAULT.value(), Math.max(1, heaviest));
    }

    @Override
    public String toString() {
        return Integer.toString(value);
    }
}
