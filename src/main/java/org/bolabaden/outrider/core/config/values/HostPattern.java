package org.bolabaden.outrider.core.config.values;

import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import org.bolabaden.outrider.support.names.HostName;

/**
 * A host name, in which {@code *} stands for a label or a part of one, as in certificates. A lone {@code *} stands for
 * every host.
 *
 * @param text in lower case
 */
public record HostPattern(String text) {
    /** The precedence of patterns that match the same host: plain names first, then wildcards, the longest first. */
    public static final Comparator<HostPattern> CLOSEST_FIRST = Comparator.comparing(HostPattern::isWild)
            .thenComparingInt(host -> -host.text.length())
            .thenComparing(HostPattern::text);

    private static final String EVERY = "*";
    private static final String SOME = "wildcard";

    public HostPattern {
        text = text.toLowerCase(Locale.ROOT);
    }

    /**
     * Returns an example name that the pattern matches, which is also the name of its service. A plain name is returned
     * unchanged.
     */
    public static String sample(String written) {
        return written.replace(EVERY, SOME);
    }

    /**
     * Normalises a host name or pattern that a user wrote. Returns empty if it is invalid or has more than one star in
     * a label.
     */
    public static Optional<String> parse(String written) {
        if (!written.contains(EVERY)) {
            return HostName.parse(written);
        }
        int domain = written.indexOf('.', written.lastIndexOf('*')) + 1;
        return (domain == 0
                        ? Optional.of(written)
                        : HostName.parse(written.substring(domain)).map(written.substring(0, domain)::concat))
                .filter(text -> HostName.isValid(sample(text)) && !text.matches(".*\\*[^.]*\\*.*"));
    }

    public boolean isWild() {
        return text.contains(EVERY);
    }

    /** Returns the pattern as a regular expression that means the same in Java, Go and HAProxy. */
    public String regex() {
        return text.equals(EVERY) ? "^.+$" : "^" + text.replace(".", "[.]").replace(EVERY, "[^.]+") + "$";
    }

    public boolean takes(String host) {
        return isWild() ? host.toLowerCase(Locale.ROOT).matches(regex()) : text.equalsIgnoreCase(host);
    }

    /** Returns whether some host might match both patterns. */
    public boolean overlaps(HostPattern other) {
        if (text.equals(EVERY) || other.text.equals(EVERY)) {
            return true;
        }
        if (endsOtherwiseThan(other)) {
            return false;
        }
        String[] ours = text.split("\\.", -1);
        String[] theirs = other.text.split("\\.", -1);
        return ours.length == theirs.length
                && IntStream.range(0, ours.length).allMatch(at -> mayBeEqual(ours[at], theirs[at]));
    }

    /** Tells most pairs apart without a regular expression, because each wildcard is compared with all others. */
    private boolean endsOtherwiseThan(HostPattern other) {
        int fixed = Math.min(fixedEnd(), other.fixedEnd());
        return !text.regionMatches(text.length() - fixed, other.text, other.text.length() - fixed, fixed);
    }

    private int fixedEnd() {
        return text.length() - text.lastIndexOf('*') - 1;
    }

    private static boolean mayBeEqual(String one, String other) {
        return (one.contains(EVERY) && other.contains(EVERY))
                || new HostPattern(one).takes(other)
                || new HostPattern(other).takes(one);
    }
}
