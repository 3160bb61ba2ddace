package org.bolabaden.outrider.core.config.yaml;

import java.util.HashMap;
import java.util.Map;
import org.bolabaden.outrider.support.observe.ConfigExcerptRedactor;

/** Checks that names are unique. A second claim of a name is an error, whose message gives both positions. */
public final class DuplicateNameChecker {
    private final String noun;
    private final ErrorCollector errors;
    private final Map<Object, SourcePosition> claimed = new HashMap<>();

    /**
     * Creates an empty set.
     *
     * @param noun what is claimed, as in "duplicate backend"
     */
    public DuplicateNameChecker(String noun, ErrorCollector errors) {
        this.noun = noun;
        this.errors = errors;
    }

    /**
     * Registers a name that must be unique. If it is already taken, reports the duplicate and returns false.
     *
     * @param key the value that must be unique
     * @param by the written value with its position
     */
    public boolean claim(Object key, ValueWithPosition<?> by) {
        SourcePosition first = claimed.putIfAbsent(key, by.position());
        if (first != null) {
            String value = String.valueOf(by.value());
            errors.add(
                    by.position(),
                    by.path() + ": " + noun + (ConfigExcerptRedactor.isName(value) ? " '" + value + "'" : "")
                            + ", already at " + first + ", expected it once");
        }
        return first == null;
    }
}
