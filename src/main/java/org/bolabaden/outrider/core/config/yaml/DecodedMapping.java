package org.bolabaden.outrider.core.config.yaml;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** The decoded values of one mapping, by key. */
public final class DecodedMapping extends DecodedValuesByKey {
    private final YamlNode.Mapping mapping;
    private final YamlDecodeCursor cursor;

    private DecodedMapping(
            YamlNode.Mapping mapping,
            YamlDecodeCursor cursor,
            Map<String, ValueWithPosition<?>> values,
            Set<String> present) {
        super(values, present);
        this.mapping = mapping;
        this.cursor = cursor;
    }

    /** Decodes every key that is present, so that every error is reported. */
    static DecodedMapping decode(YamlNode.Mapping mapping, Iterable<Key<?>> keys, YamlDecodeCursor cursor) {
        Map<String, ValueWithPosition<?>> values = new LinkedHashMap<>();
        Set<String> present = new HashSet<>();
        for (Key<?> key : keys) {
            mapping.find(key.name()).ifPresent(entry -> {
                present.add(key.name());
                key.schema()
                        .located()
                        .decode(entry.value(), cursor.key(key.name()))
                        .ifPresent(value -> values.put(key.name(), value));
            });
        }
        return new DecodedMapping(mapping, cursor, values, present);
    }

    /** Reports an error in the mapping as a whole. */
    public void error(String message) {
        cursor.error(mapping.position(), message);
    }

    /** Reports an error in the value of a key. Does nothing if the key is absent. */
    public void error(Key<?> key, String message) {
        mapping.find(key.name())
                .ifPresent(entry -> cursor.key(key.name()).error(entry.value().position(), message));
    }

    public YamlNode.Mapping mapping() {
        return mapping;
    }

    public YamlDecodeCursor cursor() {
        return cursor;
    }
}
