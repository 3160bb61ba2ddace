package org.bolabaden.outrider.features.fleet.traefik.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** A part of Traefik's configuration, read as Traefik reads it: keys in any case, and a text with commas as a list. */
public record TraefikConfigTree(JsonNode node) {
    /** A tree that has no keys and does not exist. */
    public static final TraefikConfigTree MISSING = new TraefikConfigTree(MissingNode.getInstance());

    /** The subtree below these keys; {@link #MISSING} if there is none. */
    public TraefikConfigTree at(String... keys) {
        JsonNode found = node;
        for (String key : keys) {
            found = child(found, key);
        }
        return new TraefikConfigTree(found);
    }

    private static JsonNode child(JsonNode parent, String key) {
        if (parent.has(key)) {
            return parent.get(key);
        }
        for (Map.Entry<String, JsonNode> entry : parent.properties()) {
            if (entry.getKey().equalsIgnoreCase(key)) {
                return entry.getValue();
            }
        }
        return MissingNode.getInstance();
    }

    /** Returns true if the key is set to anything but null or false. */
    public boolean exists() {
        return !node.isMissingNode() && !node.isNull() && !text().equalsIgnoreCase("false");
    }

    /** The value as text; empty for a mapping, a list or a missing key. */
    public String text() {
        return node.asText("");
    }

    /** Returns this value as a list of trimmed, non-empty strings. A single string is split at its commas. */
    public List<String> texts() {
        return (node.isArray() ? node.valueStream().map(JsonNode::asText) : Stream.of(text().split(",")))
                .map(String::strip)
                .filter(text -> !text.isEmpty())
                .toList();
    }

    /** The items of a list, or the values of a mapping. */
    public List<TraefikConfigTree> items() {
        return node.valueStream().map(TraefikConfigTree::new).toList();
    }

    /** The keys of a mapping as they are spelt, in their order. */
    public List<String> keys() {
        return node.propertyStream().map(Map.Entry::getKey).toList();
    }

    /**
     * Returns the keys that are set in this mapping and are not among the known ones, ignoring case.
     *
     * @param known the keys to leave out, separated by spaces
     */
    public List<String> beyond(String known) {
        List<String> knownKeys = List.of(known.toLowerCase(Locale.ROOT).split(" "));
        return keys().stream()
                .filter(key -> !knownKeys.contains(key.toLowerCase(Locale.ROOT)) && at(key).exists())
                .toList();
    }

    /** Lists only the keys, because the values may hold passwords and private keys. */
    @Override
    public String toString() {
        return keys().toString();
    }
}
