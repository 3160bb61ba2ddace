package org.bolabaden.outrider.core.config;

import java.util.Comparator;
import java.util.Optional;

/**
 * Identifies one version of a registry that peers pass to each other. All nodes serve the greatest version, and the
 * order does not depend on any clock.
 *
 * @param generation 1 for files that a node has found, and one more after each edit
 * @param services the number of services, which breaks ties so that a new node's empty registry never wins
 * @param hash the hash of the registry's files
 */
public record RegistryVersion(long generation, int services, String hash) implements Comparable<RegistryVersion> {
    private static final Comparator<RegistryVersion> ORDER = Comparator.comparingLong(RegistryVersion::generation)
            .thenComparingInt(RegistryVersion::services)
            .thenComparing(RegistryVersion::hash);
    private static final long LAST_GENERATION = 1L << 50;

    public RegistryVersion {
        if (generation < 1 || generation > LAST_GENERATION || services < 0 || !hash.matches("[0-9a-f]{1,64}")) {
            throw new IllegalArgumentException(
                    "malformed version ID of services.yaml," + " expected GENERATION-SERVICES-HASH");
        }
    }

    /**
     * Parses the identifier of a registry's version, written as {@code generation-services-hash}.
     *
     * @throws IllegalArgumentException if the text is not a version
     */
    public static RegistryVersion parse(String text) {
        String[] parts = text.split("-", -1);
        if (parts.length != 3) {
            throw new IllegalArgumentException(
                    "malformed version ID of services.yaml," + " expected GENERATION-SERVICES-HASH");
        }
        return new RegistryVersion(Long.parseLong(parts[0]), Integer.parseInt(parts[1]), parts[2]);
    }

    /** Parses the identifier of a registry's version, {@code generation-services-hash}; empty for any other text. */
    public static Optional<RegistryVersion> read(String text) {
        try {
            return text.isEmpty() ? Optional.empty() : Optional.of(parse(text));
        } catch (IllegalArgumentException foreign) {
            return Optional.empty();
        }
    }

    public boolean replaces(RegistryVersion other) {
        return compareTo(other) > 0;
    }

    @Override
    public int compareTo(RegistryVersion other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return generation + "-" + services + "-" + hash;
    }
}
