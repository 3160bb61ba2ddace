package org.bolabaden.outrider.importing;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A part of Traefik's dynamic configuration, read as Traefik does: keys in any case, and lists as texts with commas. */
record TraefikTable(JsonNode node) {
    private static final int DEEPEST = 12;

    /** What these labels define. */
    static TraefikTable ofLabels(Map<String, String> labels) {
        ObjectNode root = JsonNodeFactory.instance.objectNode();
        new TreeMap<>(labels).forEach((label, value) -> {
            String[] keys = label.split("\\.", DEEPEST);
            ObjectNode table = root;
            for (int at = 0; at < keys.length - 1; at++) {
                table = new TraefikTable(table).at(keys[at]).node instanceof ObjectNode known
                        ? known
                        : table.putObject(keys[at]);
            }
            table.put(keys[keys.length - 1], value);
        });
        return new TraefikTable(root).at("traefik");
    }

    TraefikTable at(String... keys) {
        JsonNode found = node;
        for (String key : keys) {
            found = found.has(key)
                    ? found.get(key)
                    : found.propertyStream()
                            .filter(entry -> entry.getKey().equalsIgnoreCase(key))
                            .map(Map.Entry::getValue)
                            .findFirst()
                            .orElse(MissingNode.getInstance());
        }
        return new TraefikTable(found);
    }

    boolean exists() {
        return !node.isMissingNode() && !node.isNull() && !text().equalsIgnoreCase("false");
    }

    String text() {
        return node.asText("");
    }

    List<String> texts() {
        return (node.isArray() ? node.valueStream().map(JsonNode::asText) : Stream.of(text().split(",")))
                .map(String::strip)
                .filter(text -> !text.isEmpty())
                .toList();
    }

    List<TraefikTable> items() {
        return node.valueStream().map(TraefikTable::new).toList();
    }

    List<String> keys() {
        return node.propertyStream().map(Map.Entry::getKey).toList();
    }

    /** Its keys that are set, but for these, which stand apart by spaces. */
    List<String> beyond(String known) {
        List<String> words = List.of(known.toLowerCase(Locale.ROOT).split(" "));
        return keys().stream()
                .filter(key -> !words.contains(key.toLowerCase(Locale.ROOT)) && at(key).exists())
                .toList();
    }
}
