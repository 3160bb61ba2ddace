package org.bolabaden.outrider.features.fleet.traefik.model;

import java.util.stream.Stream;

/** Finds the keys for which Traefik refuses a whole file. Pure. */
public final class InvalidConfigKeyFinder {
    private InvalidConfigKeyFinder() {}

    /** Returns the paths of the keys that no known Traefik has. Traefik ignores unknown keys at the top. */
    public static Stream<String> unknown(TraefikConfigTree file) {
        return DynamicConfigSchema.FILE.keys().entrySet().stream()
                .flatMap(section -> UnknownConfigKeyFinder.of(file.at(section.getKey()), section.getValue()).stream()
                        .map(path -> section.getKey() + "." + path))
                .sorted();
    }

    /** Returns the paths of the sections that are written as an empty mapping. */
    public static Stream<String> empty(TraefikConfigTree file) {
        return Stream.of("http", "tcp", "udp")
                .flatMap(protocol ->
                        Stream.of("", ".routers", ".services", ".middlewares").map(protocol::concat))
                .filter(path -> isEmpty(file.at(path.split("\\.", -1))));
    }

    private static boolean isEmpty(TraefikConfigTree section) {
        return section.node().isObject() && section.node().isEmpty();
    }
}
