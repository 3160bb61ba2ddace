package org.bolabaden.outrider.core.health.sentinel.replies;

import java.util.regex.Pattern;

/**
 * The id that a Sentinel keeps for life ({@code SENTINEL MYID}), so that a Sentinel reached at two addresses counts
 * once.
 *
 * @param value 40 hexadecimal digits
 */
public record SentinelId(String value) implements Comparable<SentinelId> {
    private static final Pattern VALID = Pattern.compile("[0-9a-f]{40}");

    public SentinelId {
        if (!isValid(value)) {
            throw new IllegalArgumentException("not the id of a sentinel (40 hexadecimal digits)");
        }
    }

    public static boolean isValid(String value) {
        return VALID.matcher(value).matches();
    }

    @Override
    public int compareTo(SentinelId other) {
        return value.compareTo(other.value);
    }

    /** Returns the first eight digits of the id, which tell a few Sentinels apart in a log line. */
    @Override
    public String toString() {
        return value.substring(0, 8);
    }
}
