package org.bolabaden.outrider.core.config.yaml;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * What one value of a file may be. It is the single description from which the strict decoder, the JSON Schema and the
 * reference page come, so that no key is written down twice.
 *
 * @param <T> what it is decoded to
 */
public interface Schema<T> {
    /**
     * Decodes a value, and reports every error to {@code cursor}. After an error the result may be empty or partial:
     * the load has failed, and continues only to find other errors.
     */
    Optional<T> decode(YamlNode value, YamlDecodeCursor cursor);

    /** Returns the value's JSON Schema, as a new tree each time. */
    ObjectNode jsonSchema();

    /** Describes the expected value for error messages, as in "expected a whole number from 1 to 65535". */
    String expected();

    /**
     * Returns a schema that converts the decoded value with access to its position. The function returns empty after
     * reporting an error.
     */
    default <R> Schema<R> then(BiFunction<ValueWithPosition<T>, YamlDecodeCursor, Optional<R>> make) {
        return new PositionAwareSchema<>(this, make);
    }

    /** Returns a schema whose values keep their position in the file. */
    default Schema<ValueWithPosition<T>> located() {
        return then((value, cursor) -> Optional.of(value));
    }
}
