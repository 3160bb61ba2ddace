package org.bolabaden.outrider.core.config.yaml;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.time.Duration;
import java.util.Optional;

/**
 * One key of a mapping.
 *
 * @param name the key as it is written in the file
 * @param schema the schema of its value
 * @param required whether the key must be present
 * @param defaultValue the default value; empty if there is none, or if only the documentation describes it
 * @param shown the default as the JSON Schema and the reference page show it
 * @param documentation one sentence for the JSON Schema and the reference page
 */
public record Key<T>(
        String name,
        Schema<T> schema,
        boolean required,
        Optional<T> defaultValue,
        Optional<JsonNode> shown,
        String documentation) {
    public static <T> Key<T> required(String name, Schema<T> schema, String documentation) {
        return new Key<>(name, schema, true, Optional.empty(), Optional.empty(), documentation);
    }

    public static <T> Key<T> optional(String name, Schema<T> schema, String documentation) {
        return new Key<>(name, schema, false, Optional.empty(), Optional.empty(), documentation);
    }

    /** Returns an optional key with a default value. */
    public static <T> Key<T> optional(String name, Schema<T> schema, T defaultValue, String documentation) {
        return optional(name, schema, documentation).byDefault(defaultValue);
    }

    /** Returns this key with a default value. */
    public Key<T> byDefault(T value) {
        return byDefault(
                value,
                switch (value) {
                    case Boolean truth -> BooleanNode.valueOf(truth);
                    case Integer number -> IntNode.valueOf(number);
                    case Duration time -> TextNode.valueOf(DurationText.of(time));
                    default -> TextNode.valueOf(value.toString());
                });
    }

    /** Returns this key with a default whose spelling in the file differs from its {@code toString()}. */
    public Key<T> byDefault(T value, String spelt) {
        return byDefault(value, TextNode.valueOf(spelt));
    }

    /** Returns this key with a default that the documentation shows as the given JSON value. */
    public Key<T> byDefault(T value, JsonNode node) {
        return new Key<>(name, schema, required, Optional.of(value), Optional.of(node), documentation);
    }
}
