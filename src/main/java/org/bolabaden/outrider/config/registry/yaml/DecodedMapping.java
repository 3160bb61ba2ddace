package org.bolabaden.outrider.config.registry.yaml;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** The decoded values of one mapping, by key. */
public final class DecodedMapping extends DecodedValuesByKey {
    private final YamlNode.Mapping mapping;
    private final YamlDecodeCursor where;

    private DecodedMapping(
            YamlNode.Mapping mapping,
            YamlDecodeCursor where,
            Map<String, ValueWithPosition<?>> values,
            Set<String> present) {
        super(values, present);
        this.mapping = mapping;
        this.where = where;
    }

    /** Decodes every key that is present, so that every mistake is reported. */
    static DecodedMapping decode(YamlNode.Mapping mapping, Iterable<Key<?>> keys, YamlDecodeCursor where) {
        Map<String, ValueWithPosition<?>> values = new LinkedHashMap<>();
        Set<String> present = new HashSet<>();
        for (Key<?> key : keys) {
            mapping.find(key.name()).ifPresent(entry -> {
                present.add(key.name());
                key.form()
                        .located()
                        .decode(entry.value(), where.key(key.name()))
                        .ifPresent(value -> values.put(key.name(), value));
            });
        }
        return new DecodedMapping(mapping, where, values, present);
    }

    /** Reports a mistake in the mapping as a whole. */
    public void error(String message) {
        where.error(mapping.place(), message);
    }

    /** Reports a mistake in the value of a key. Does nothing if the key is absent. */
    public void error(Key<?> key, String message) {
        mapping.find(key.name())
                .ifPresent(entry -> where.key(key.name()).error(entry.value().place(), message));
    }

    public YamlNode.Mapping mapping() {
        return mapping;
    }

    public YamlDecodeCursor where() {
        return where;
    }
}
