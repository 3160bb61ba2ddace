package org.bolabaden.outrider.cli.importing.traefik;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfigTree;

/**
 * The keys of one definition that no code has taken yet. A converter gets values only by taking them, and any key that
 * is left makes the imported service refuse all clients. So a key that the converter has never heard of cannot be
 * passed over.
 */
final class UnconvertedKeyTracker {
    private static final String API_FIELDS = "name provider type status error usedBy using serverStatus priorityStr";

    private final TraefikConfigTree definition;
    private final Set<List<String>> taken = new HashSet<>();

    UnconvertedKeyTracker(TraefikConfigTree definition) {
        this.definition = definition;
    }

    /** Returns the keys of a router, service or middleware, without the fields that Traefik's API adds. */
    static UnconvertedKeyTracker ofElement(TraefikConfigTree definition) {
        UnconvertedKeyTracker keys = new UnconvertedKeyTracker(definition);
        keys.harmless(API_FIELDS);
        return keys;
    }

    /**
     * Returns the value at a key path such as {@code tls.options}, and marks it and all keys below it as handled by the
     * import.
     */
    TraefikConfigTree take(String path) {
        List<String> spelt = new ArrayList<>();
        TraefikConfigTree at = definition;
        for (String key : path.split("\\.", -1)) {
            // If a key is written in two spellings, one is taken and the other stays unread.
            String own =
                    at.keys().stream().filter(key::equalsIgnoreCase).findFirst().orElse(key);
            spelt.add(own);
            at = at.at(own);
        }
        taken.add(spelt);
        return at;
    }

    /** Marks settings as handled that change nothing for a client. Their key paths are separated by spaces. */
    void harmless(String paths) {
        Stream.of(paths.split(" ", -1)).forEach(this::take);
    }

    /**
     * Marks settings as handled that the import does not convert, and returns those that are set. Their key paths are
     * separated by spaces.
     */
    List<String> dropped(String paths) {
        return Stream.of(paths.split(" ", -1))
                .filter(path -> take(path).exists())
                .toList();
    }

    /** Returns the paths of the keys that no converter has taken. */
    List<String> rest() {
        return below(List.of(), definition.node()).toList();
    }

    private Stream<String> below(List<String> path, JsonNode value) {
        if (taken.contains(path) || value.isMissingNode()) {
            return Stream.empty();
        }
        boolean opened = path.isEmpty()
                || taken.stream()
                        .anyMatch(one -> one.size() > path.size()
                                && one.subList(0, path.size()).equals(path));
        // A mapping without keys may be written as true, or as nothing.
        if (opened && (value.isNull() || value.asText().matches("(?i)true|false") || isEmptyText(value))) {
            return Stream.empty();
        }
        if (!opened || !value.isObject()) {
            return Stream.of(String.join(".", path));
        }
        return value.propertyStream()
                .flatMap(entry -> below(
                        Stream.concat(path.stream(), Stream.of(entry.getKey())).toList(), entry.getValue()));
    }

    private static boolean isEmptyText(JsonNode value) {
        return value.isTextual() && value.asText().isEmpty();
    }
}
