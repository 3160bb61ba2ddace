package org.bolabaden.outrider.core.config.settings;

import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A release of Traefik 3. The keys of its dynamic configuration differ by release, and one unknown key makes Traefik
 * drop every file of the provider.
 *
 * @param patch {@link #NEWEST} when only the minor release is known: {@code 3.6} means the newest patch, like the image
 *     with that tag
 */
public record TraefikVersion(int major, int minor, int patch) implements Comparable<TraefikVersion> {
    /**
     * The patch number of a version that is written without one, such as {@code 3.6}. It stands for the newest patch.
     */
    public static final int NEWEST = Integer.MAX_VALUE;

    /** The regular expression for the versions that {@link #parse} accepts. */
    public static final String PATTERN = "v?3\\.[0-9]{1,3}(\\.[0-9]{1,3}(-[A-Za-z0-9.-]{1,30})?)?";

    private static final Pattern PARTS =
            Pattern.compile("v?([0-9]{1,3})\\.([0-9]{1,3})(?:\\.([0-9]{1,3}))?(?:[-+].*)?");
    private static final Comparator<TraefikVersion> ORDER = Comparator.comparingInt(TraefikVersion::major)
            .thenComparingInt(TraefikVersion::minor)
            .thenComparingInt(TraefikVersion::patch);

    /**
     * Parses a version such as {@code 3.6}, {@code 3.6.23}, {@code v3.7.0-rc.1}. Returns empty for anything else, such
     * as a build's {@code dev}.
     */
    public static Optional<TraefikVersion> parse(String text) {
        Matcher parts = PARTS.matcher(text);
        return parts.matches()
                ? Optional.of(new TraefikVersion(
                        Integer.parseInt(parts.group(1)),
                        Integer.parseInt(parts.group(2)),
                        parts.group(3) == null ? NEWEST : Integer.parseInt(parts.group(3))))
                : Optional.empty();
    }

    /** Returns whether this release is the given one or a later one. */
    public boolean isAtLeast(TraefikVersion other) {
        return compareTo(other) >= 0;
    }

    /**
     * Returns true if this release answers 421 where a connection lacks the TLS options of a request's router, and not
     * of its host.
     */
    public boolean checksTlsOptionsByRouter() {
        return isAtLeast(minor == 6 ? new TraefikVersion(3, 6, 21) : new TraefikVersion(3, 7, 5));
    }

    @Override
    public int compareTo(TraefikVersion other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return major + "." + minor + (patch == NEWEST ? "" : "." + patch);
    }
}
