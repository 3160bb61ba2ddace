package org.bolabaden.outrider.core.config.yaml;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * A schema that converts the value of another schema, with access to the value's position in the file.
 *
 * @param inner the schema of the written value
 * @param make converts the value; it returns empty after reporting an error
 */
public record PositionAwareSchema<S, T>(
        Schema<S> inner, BiFunction<ValueWithPosition<S>, YamlDecodeCursor, Optional<T>> make) implements Schema<T> {
    @Override
    public Optional<T> decode(YamlNode value, YamlDecodeCursor cursor) {
        return inner.decode(value, cursor)
                .flatMap(written ->
                        make.apply(new ValueWithPosition<>(written, value.position(), cursor.path()), cursor));
    }

    @Override
    public ObjectNode jsonSchema() {
        return inner.jsonSchema();
    }

    @Override
    public String expected() {
        return inner.expected();
    }
}
