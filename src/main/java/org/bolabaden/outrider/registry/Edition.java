package org.bolabaden.outrider.registry;

import java.util.Comparator;
import java.util.Optional;

/**
 * One state of a registry that travels between peers. The greatest edition serves on all nodes, and no clock takes part in that order.
 *
 * @param generation 1 for files that a node has found, and one more with each edit
 * @param services how many services it has; it breaks ties, so that the empty registry of a new node never wins
 * @param version the hash of its files
 */
public record Edition(long generation, int services, String version) implements Comparable<Edition> {
    private static final Comparator<Edition> ORDER = Comparator.comparingLong(Edition::generation)
            .thenComparingInt(Edition::services)
            .thenComparing(Edition::version);
    private static final long LAST_GENERATION = 1L << 50;

    public Edition {
        if (generation < 1 || generation > LAST_GENERATION || services < 0 || !version.matches("[0-9a-f]{1,64}")) {
            throw new IllegalArgumentException("not an edition of a registry");
        }
    }

    /**
     * Reads what {@link #toString} writes.
     *
     * @throws IllegalArgumentException if it is something else
     */
    public static Edition parse(String text) {
        String[] parts = text.split("-", -1);
        if (parts.length != 3) {
            throw new IllegalArgumentException("not an edition of a registry");
        }
        return new Edition(Long.parseLong(parts[0]), Integer.parseInt(parts[1]), parts[2]);
    }

    /** The same; empty if it is something else. */
    public static Optional<Edition> read(String text) {
        try {
            return text.isEmpty() ? Optional.empty() : Optional.of(parse(text));
        } catch (IllegalArgumentException foreign) {
            return Optional.empty();
        }
    }

    public boolean replaces(Edition other) {
        return compareTo(other) > 0;
    }

    @Override
    public int compareTo(Edition other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return generation + "-" + services + "-" + version;
    }
}
