package org.bolabaden.outrider.support.observe;

import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/** Words a list of names for a title. */
public final class NameListFormatter {
    private static final int MAX_NAMED = 3;

    private NameListFormatter() {}

    /** Returns {@code a}, {@code a and b}, {@code a, b and c}, or {@code a, b, c and 2 more}. */
    public static String of(List<String> names) {
        if (names.size() <= 1) {
            return String.join("", names);
        }
        int named = Math.min(MAX_NAMED, names.size() - 1);
        return String.join(", ", names.subList(0, named)) + " and "
                + (names.size() > MAX_NAMED ? names.size() - MAX_NAMED + " more" : names.getLast());
    }

    /** Returns the names followed by {@code is} or {@code are}. */
    public static String are(List<String> names) {
        return of(names) + (names.size() == 1 ? " is" : " are");
    }

    /** Lists the first so many, and counts the others. */
    public static String first(int max, Collection<?> all) {
        return all.stream().limit(max).map(String::valueOf).collect(Collectors.joining(", "))
                + (all.size() > max ? " and " + (all.size() - max) + " more" : "");
    }
}
