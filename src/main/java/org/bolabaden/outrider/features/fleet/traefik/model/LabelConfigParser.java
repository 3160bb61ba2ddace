package org.bolabaden.outrider.features.fleet.traefik.model;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import java.util.TreeMap;

/** Makes a configuration of one container's labels. It adds none of Traefik's defaults, such as the default rule. */
public final class LabelConfigParser {
    /** The name of Traefik's Docker provider. */
    public static final String PROVIDER = "docker";

    // No label of Traefik has this many dot-separated keys.
    private static final int MAX_KEYS = 12;

    private LabelConfigParser() {}

    public static TraefikConfig read(Map<String, String> labels) {
        return FileConfigParser.of(tree(labels), PROVIDER);
    }

    /** The labels below {@code traefik.} as a tree. */
    public static TraefikConfigTree tree(Map<String, String> labels) {
        ObjectNode root = JsonNodeFactory.instance.objectNode();
        new TreeMap<>(labels).forEach((label, value) -> {
            String[] keys = label.split("\\.", MAX_KEYS);
            ObjectNode table = root;
            for (int at = 0; at < keys.length - 1; at++) {
                table = new TraefikConfigTree(table).at(keys[at]).node() instanceof ObjectNode known
                        ? known
                        : table.putObject(keys[at]);
            }
            table.put(keys[keys.length - 1], value);
        });
        return new TraefikConfigTree(root).at("traefik");
    }
}
