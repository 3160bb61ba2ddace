package org.bolabaden.outrider.registry.load;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The tables of docs/configuration.md, made of a file's schema. Nothing is told twice: a mapping that may stand in several
 * places has a table of its own, and keys that mean the same in several places share a row.
 */
final class ReferenceTables {
    /** The headings of the mappings that may stand in several places, by the key that they stand under. */
    private static final Map<String, String> HEADINGS = Map.of(
            "check", "Checks", "maintenance", "Maintenance windows", "backends", "Backends", "tls", "TLS of a check");

    /** The parts of a check have the keys of the check. */
    private static final Set<String> PARTS = Set.of("all", "any");

    private static final int WORTH_A_TABLE = 3;

    private final StringBuilder page = new StringBuilder();
    private final Map<JsonNode, Integer> places = new HashMap<>();
    private final Map<JsonNode, String> headings = new HashMap<>();
    private final Deque<Runnable> tablesToCome = new ArrayDeque<>();

    private ReferenceTables() {}

    static String of(String file, JsonNode schema) {
        ReferenceTables tables = new ReferenceTables();
        tables.countPlaces(schema);
        tables.table("## " + file, schema);
        while (!tables.tablesToCome.isEmpty()) {
            tables.tablesToCome.remove().run();
        }
        return tables.page.toString();
    }

    private void countPlaces(JsonNode schema) {
        if (schema.has("properties") && places.merge(schema.path("properties"), 1, Integer::sum) > 1) {
            return;
        }
        schema.path("properties").properties().stream()
                .filter(property -> !PARTS.contains(property.getKey()))
                .forEach(property -> countPlaces(property.getValue()));
        forms(schema).forEach(this::countPlaces);
    }

    /** What a value may be: one of several forms, a list of items, or names with entries. */
    private static Stream<JsonNode> forms(JsonNode schema) {
        List<JsonNode> forms = new ArrayList<>();
        schema.path("anyOf").forEach(forms::add);
        schema.path("items").path("anyOf").forEach(forms::add);
        forms.add(schema.path("items"));
        forms.add(schema.path("additionalProperties"));
        return forms.stream().filter(JsonNode::isObject);
    }

    private boolean hasOwnTable(JsonNode schema) {
        return schema.path("properties").size() >= WORTH_A_TABLE
                && places.getOrDefault(schema.path("properties"), 0) > 1;
    }

    private void table(String heading, JsonNode schema) {
        Map<String, List<String>> rows = new LinkedHashMap<>();
        addRows(rows, "", schema);
        page.append("\n%s\n\n| key | type | default | meaning |\n|---|---|---|---|\n".formatted(heading));
        rows.forEach((row, keys) -> page.append("| ")
                .append(String.join(", ", keys))
                .append(heading.endsWith("Checks") ? kinds(keys.getFirst()) : "")
                .append(row.substring(row.indexOf(' ')))
                .append('\n'));
    }

    /** Which kinds of check have the key, if not all have it. */
    private static String kinds(String key) {
        String having = CheckKinds.ALL.stream()
                .filter(kind -> kind.keys().stream().anyMatch(own -> key.equals("`" + own.name() + "`")))
                .map(CheckKind::word)
                .collect(Collectors.joining(", "));
        return having.isEmpty() ? "" : " (" + having + ")";
    }

    private void addRows(Map<String, List<String>> rows, String prefix, JsonNode schema) {
        Set<String> required = new HashSet<>();
        schema.path("required").forEach(key -> required.add(key.asText()));
        schema.path("properties").properties().forEach(property -> {
            String name = property.getKey();
            JsonNode value = property.getValue();
            rows.computeIfAbsent(name + row(name, value, required.contains(name)), row -> new ArrayList<>())
                    .add("`" + prefix + name + "`");
            if (!PARTS.contains(name) && !hasOwnTable(value)) {
                addRows(rows, prefix + name + ".", value);
                forms(value)
                        .filter(form -> !hasOwnTable(form))
                        .forEach(form -> addRows(rows, prefix + name + below(value, form), form));
            }
        });
    }

    private static String below(JsonNode value, JsonNode form) {
        if (value.has("items")) {
            return "[].";
        }
        return form.equals(value.path("additionalProperties")) ? ".NAME." : ".";
    }

    private String row(String name, JsonNode value, boolean required) {
        JsonNode standard = value.path("default");
        String byDefault = standard.asText().isEmpty() ? "" : "`" + standard.asText() + "`";
        return " | %s | %s | %s |"
                .formatted(
                        type(name, value),
                        required ? "required" : byDefault,
                        value.path("description").asText());
    }

    private String type(String name, JsonNode schema) {
        if (hasOwnTable(schema)) {
            return link(name, schema);
        }
        if (schema.has("anyOf")) {
            return forms(schema).map(form -> type(name, form)).distinct().collect(Collectors.joining(" or "));
        }
        if (schema.has("enum")) {
            List<String> words = new ArrayList<>();
            schema.path("enum").forEach(word -> words.add(word.asText()));
            return String.join(", ", words);
        }
        if (schema.path("pattern").asText().contains("ms)?$")) {
            return "duration";
        }
        return switch (schema.path("type").asText()) {
            case "object" -> "mapping";
            case "array" ->
                forms(schema)
                        .filter(this::hasOwnTable)
                        .map(item -> "list of " + link(name, item))
                        .findFirst()
                        .orElse("list");
            case "integer" -> "whole number";
            case "string" -> "text";
            case "" -> "text, number or list";
            default -> schema.path("type").asText();
        };
    }

    private String link(String name, JsonNode schema) {
        String heading = headings.computeIfAbsent(schema.path("properties"), first -> {
            String known = first.has("verify")
                    ? "TLS to backends"
                    : Objects.requireNonNull(HEADINGS.get(name), () -> "HEADINGS lacks " + name);
            tablesToCome.add(() -> table("### " + known, schema));
            return known;
        });
        return "[%s](#%s)".formatted(heading, heading.toLowerCase(Locale.ROOT).replace(' ', '-'));
    }
}
