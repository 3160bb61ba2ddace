package org.bolabaden.outrider.released;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * Flattens a JSON Schema into one line for each fact that a user may depend on: a key, an allowed type, an allowed
 * value, or that the key is optional.
 */
public final class SchemaLines {
    /** How a line about a key ends that need not be there. */
    public static final String LEFT_OUT = " may be left out";

    private final JsonNode root;
    private final SortedSet<String> lines = new TreeSet<>();

    private SchemaLines(JsonNode root) {
        this.root = root;
    }

    /**
     * All lines.
     *
     * @param root where references are looked up
     */
    public static SortedSet<String> of(JsonNode root, JsonNode schema, UnaryOperator<String> line) {
        SchemaLines all = new SchemaLines(root);
        all.add("", schema, Set.of());
        SortedSet<String> named = new TreeSet<>();
        all.lines.forEach(one -> named.add(line.apply(one)));
        return named;
    }

    private void add(String path, JsonNode schema, Set<String> above) {
        if (!schema.isObject()) {
            return;
        }
        String reference = schema.path("$ref").asText();
        if (!reference.isEmpty()) {
            if (!above.contains(reference)) {
                Set<String> deeper = new HashSet<>(above);
                deeper.add(reference);
                add(path, root.at(reference.substring(1)), deeper);
            }
            return;
        }
        JsonNode type = schema.path("type");
        type.forEach(one -> lines.add(path + ": " + one.asText()));
        if (type.isTextual()) {
            lines.add(path + ": " + type.asText());
        }
        schema.path("enum").forEach(word -> lines.add(path + " = " + word.asText()));
        Set<String> required = new HashSet<>();
        schema.path("required").forEach(key -> required.add(key.asText()));
        schema.path("properties").properties().forEach(property -> {
            String key = path + "." + property.getKey();
            if (!required.contains(property.getKey())) {
                lines.add(key + LEFT_OUT);
            }
            // Their items have the keys of the check itself.
            if (!key.endsWith(".check.all") && !key.endsWith(".check.any")) {
                add(key, property.getValue(), above);
            }
        });
        add(path + ".NAME", schema.path("additionalProperties"), above);
        add(path + "[]", schema.path("items"), above);
        for (String several : Set.of("anyOf", "oneOf", "allOf")) {
            schema.path(several).forEach(one -> add(path, one, above));
        }
    }
}
