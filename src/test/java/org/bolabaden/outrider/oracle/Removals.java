package org.bolabaden.outrider.oracle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** The ways to make a set-up's containers smaller: each removes one container, copy, router, middleware or key. */
final class Removals {
    /** Without these a container means something else, or nothing. */
    private static final Set<String> KEPT =
            Set.of(Patterns.BELOW, "nodes", "rule", "service", "servers", "url", "ruleSyntax", "parentRefs");

    private Removals() {}

    /** JSON pointers, a whole before its parts. */
    static List<String> of(JsonNode containers) {
        List<String> pointers = new ArrayList<>();
        collect(containers, "", pointers);
        return pointers;
    }

    private static void collect(JsonNode tree, String pointer, List<String> pointers) {
        tree.properties().forEach(entry -> {
            String below = pointer + "/" + entry.getKey();
            if (!KEPT.contains(entry.getKey()) && tree.size() > 1) {
                pointers.add(below);
            }
            collect(entry.getValue(), below, pointers);
        });
        if (tree.isArray() && tree.size() > 1) {
            IntStream.range(0, tree.size()).forEach(index -> pointers.add(pointer + "/" + index));
        }
    }

    /** A copy without those places. A section never becomes empty, since Traefik would refuse the whole file. */
    static JsonNode apply(JsonNode tree, Collection<String> pointers) {
        return copy(tree, "", pointers);
    }

    private static JsonNode copy(JsonNode tree, String pointer, Collection<String> removed) {
        if (tree.isEmpty()) {
            return tree;
        }
        ObjectNode object = Yaml.object();
        ArrayNode array = object.arrayNode();
        tree.propertyStream()
                .filter(entry -> !removed.contains(pointer + "/" + entry.getKey()))
                .forEach(entry ->
                        object.set(entry.getKey(), copy(entry.getValue(), pointer + "/" + entry.getKey(), removed)));
        IntStream.range(0, tree.isArray() ? tree.size() : 0)
                .filter(index -> !removed.contains(pointer + "/" + index))
                .forEach(index -> array.add(tree.get(index)));
        JsonNode rest = tree.isArray() ? array : object;
        return rest.isEmpty() ? tree : rest;
    }
}
