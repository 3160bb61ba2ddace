package org.bolabaden.outrider.cli.importing.haproxy;

import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The options of a line {@code bind} or {@code server}.
 *
 * @param values by name; a flag has an empty one
 * @param unknown the first option that is not known; the words behind it cannot be told apart
 */
record LineOptions(Map<String, String> values, Optional<String> unknown) {
    /** Parses a line's options. A later option replaces an earlier one, and {@code no-ssl} takes {@code ssl} back. */
    static LineOptions of(Stream<String> written, Pattern flags, Pattern withValue) {
        Map<String, String> values = new TreeMap<>();
        for (Iterator<String> words = written.iterator(); words.hasNext(); ) {
            String name = words.next();
            if (withValue.matcher(name).matches() && words.hasNext()) {
                values.put(name, words.next());
            } else if (flags.matcher(name).matches()) {
                values.remove(name.equals("enabled") ? "disabled" : name.replaceFirst("^no-", ""));
                values.put(name, "");
            } else {
                return new LineOptions(values, Optional.of(name));
            }
        }
        return new LineOptions(values, Optional.empty());
    }

    boolean has(String name) {
        return values.containsKey(name);
    }

    /** Returns an option's value; empty text if the option is missing. */
    String get(String name) {
        return values.getOrDefault(name, "");
    }
}
