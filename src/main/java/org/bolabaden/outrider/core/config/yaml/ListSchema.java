package org.bolabaden.outrider.core.config.yaml;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The schema of a list of values of one kind.
 *
 * @param item the schema of each item
 * @param min the minimum number of items, 0 or 1
 * @param max the maximum number of items
 * @param expected the description of the list in error messages
 */
public record ListSchema<T>(Schema<T> item, int min, int max, String expected) implements Schema<List<T>> {

    public ListSchema(Schema<T> item, int min, String expected) {
        this(item, min, Integer.MAX_VALUE, expected);
    }

    @Override
    public Optional<List<T>> decode(YamlNode value, YamlDecodeCursor cursor) {
        if (isOne(value)) {
            return item.decode(value, cursor).map(List::of);
        }
        if (!(value instanceof YamlNode.Sequence sequence)) {
            cursor.unexpected(value, expected);
            return Optional.empty();
        }
        if (sequence.items().size() < min) {
            cursor.error(sequence.position(), "the list is empty, expected " + expected);
        }
        if (sequence.items().size() > max) {
            cursor.error(
                    sequence.position(), "the list has " + sequence.items().size() + " items, expected at most " + max);
            return Optional.empty();
        }
        List<T> decoded = new ArrayList<>();
        for (int i = 0; i < sequence.items().size(); i++) {
            item.decode(sequence.items().get(i), cursor.index(i)).ifPresent(decoded::add);
        }
        return Optional.of(List.copyOf(decoded));
    }

    /**
     * A value without brackets counts as a list of one item, as in Compose. A text with spaces does not, because
     * several items may be meant.
     */
    private static boolean isOne(YamlNode value) {
        return value instanceof YamlNode.Mapping
                || (value instanceof YamlNode.Scalar scalar
                        && scalar.type() != YamlNode.Scalar.Type.NOTHING
                        && scalar.type() != YamlNode.Scalar.Type.VARIABLE
                        && scalar.text().chars().noneMatch(Character::isWhitespace));
    }

    @Override
    public ObjectNode jsonSchema() {
        ObjectNode node = JsonNodeFactory.instance.objectNode().put("type", "array");
        if (min > 0) {
            node.put("minItems", min);
        }
        if (max < Integer.MAX_VALUE) {
            node.put("maxItems", max);
        }
        node.set("items", item.jsonSchema());
        return node;
    }
}
