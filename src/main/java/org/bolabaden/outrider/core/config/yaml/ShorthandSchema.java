package org.bolabaden.outrider.core.config.yaml;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;

/**
 * The schema of a value that is written either as a single value or as a mapping.
 *
 * @param brief the schema of the single value
 * @param full the schema of the mapping
 */
public record ShorthandSchema<T>(ScalarSchema<T> brief, FixedKeyMappingSchema<T> full) implements Schema<T> {
    @Override
    public Optional<T> decode(YamlNode value, YamlDecodeCursor cursor) {
        return switch (value) {
            case YamlNode.Scalar scalar
            when scalar.type() != YamlNode.Scalar.Type.NOTHING -> brief.decode(scalar, cursor);
            case YamlNode.Mapping mapping -> full.decode(mapping, cursor);
            default -> {
                cursor.unexpected(value, expected());
                yield Optional.empty();
            }
        };
    }

    @Override
    public ObjectNode jsonSchema() {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        ArrayNode forms = node.putArray("anyOf");
        forms.add(brief.jsonSchema());
        forms.add(full.jsonSchema());
        return node;
    }

    @Override
    public String expected() {
        return brief.expected() + ", or " + full.expected();
    }
}
