package org.bolabaden.outrider.core.config.yaml;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A mapping whose keys the user chooses: names to values of one schema.
 *
 * @param name what a key must be
 * @param value what each value is
 * @param expected the description of the mapping in error messages
 */
public record DictionarySchema<K, V>(ScalarSchema<K> name, Schema<V> value, String expected)
        implements Schema<List<DictionarySchema.Row<K, V>>> {

    /** One entry of a mapping whose keys the user chooses. */
    public record Row<K, V>(ValueWithPosition<K> name, V value) {}

    @Override
    public Optional<List<Row<K, V>>> decode(YamlNode table, YamlDecodeCursor cursor) {
        if (!(table instanceof YamlNode.Mapping mapping)) {
            cursor.unexpected(table, expected);
            return Optional.empty();
        }
        List<Row<K, V>> rows = new ArrayList<>();
        for (YamlNode.Entry entry : mapping.entries()) {
            YamlDecodeCursor inside = cursor.named(entry.key().text());
            Optional<ValueWithPosition<K>> key = name.located().decode(entry.key(), inside);
            Optional<V> decoded = value.decode(entry.value(), inside);
            key.ifPresent(k -> decoded.ifPresent(v -> rows.add(new Row<>(k, v))));
        }
        return Optional.of(List.copyOf(rows));
    }

    @Override
    public ObjectNode jsonSchema() {
        ObjectNode node = JsonNodeFactory.instance.objectNode().put("type", "object");
        node.set("propertyNames", name.jsonSchema());
        node.set("additionalProperties", value.jsonSchema());
        return node;
    }
}
