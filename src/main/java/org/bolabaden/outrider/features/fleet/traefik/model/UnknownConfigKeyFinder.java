package org.bolabaden.outrider.features.fleet.traefik.model;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the keys of a definition that Outrider's tables of Traefik's keys do not have. */
final class UnknownConfigKeyFinder {
    /** The fields that the API adds to a definition, separated by spaces. */
    static final String STATUS_FIELDS = "name provider type status error usedBy using serverStatus priorityStr";

    private static final Set<String> STATUS =
            Set.of(STATUS_FIELDS.toLowerCase(Locale.ROOT).split(" "));

    private UnknownConfigKeyFinder() {}

    /**
     * Returns the unknown keys of an element of the dynamic configuration, whose section and kind are such as
     * {@code http} and {@code routers}.
     */
    static List<String> of(TraefikConfigTree definition, String section, String kind) {
        ConfigValueType.Mapping kinds = (ConfigValueType.Mapping)
                Objects.requireNonNull(DynamicConfigSchema.FILE.keys().get(section));
        return of(
                definition,
                ((ConfigValueType.Named) Objects.requireNonNull(kinds.keys().get(kind))).each());
    }

    static List<String> of(TraefikConfigTree definition, ConfigValueType type) {
        return below(definition, type)
                .filter(path -> !STATUS.contains(path.toLowerCase(Locale.ROOT)))
                .distinct()
                .toList();
    }

    private static Stream<String> below(TraefikConfigTree tree, ConfigValueType type) {
        return switch (type) {
            case ConfigValueType.Mapping mapping ->
                tree.keys().stream()
                        .flatMap(key -> Optional.ofNullable(mapping.keys().get(key.toLowerCase(Locale.ROOT)))
                                .map(known -> below(tree, key, known))
                                .orElseGet(() -> Stream.of(key)));
            case ConfigValueType.Named named -> tree.keys().stream().flatMap(key -> below(tree, key, named.each()));
            case ConfigValueType.Many many -> tree.items().stream().flatMap(item -> below(item, many.each()));
            case ConfigValueType.Since since -> below(tree, since.type());
            case ConfigValueType.Plain plain -> tree.keys().stream();
            case ConfigValueType.Any any -> Stream.empty();
        };
    }

    private static Stream<String> below(TraefikConfigTree tree, String key, ConfigValueType type) {
        return below(tree.at(key), type).map(path -> key + "." + path);
    }
}
