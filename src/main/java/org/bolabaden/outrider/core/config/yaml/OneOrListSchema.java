package org.bolabaden.outrider.core.config.yaml;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;

/**
 * The schema of a single value, or a list of such values. Unlike a {@link ListSchema}, it has an environment variable
 * and tells editors of both forms.
 */
public record OneOrListSchema<T>(ScalarSchema<T> one) implements Schema<List<T>> {
    @Override
    public Optional<List<T>> decode(YamlNode value, YamlDecodeCursor cursor) {
        return value instanceof YamlNode.Sequence
                ? several().decode(value, cursor)
                : one.decode(value, cursor).map(List::of);
    }

    private ListSchema<T> several() {
        return new ListSchema<>(one, 1, expected());
    }

    @Override
    public ObjectNode jsonSchema() {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        node.putArray("anyOf").add(one.jsonSchema()).add(several().jsonSchema());
        return node;
    }

    @Override
    public String expected() {
        return one.expected() + ", or a list of these";
    }
}
