package org.bolabaden.outrider.fleet.traefik.model;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;

/** Configurations for tests. */
public final class Configs {
    private Configs() {}

    /** The configuration of a Traefik whose API lists these, each a YAML list. */
    public static TraefikConfig api(String entryPoints, String routers, String services, String middlewares) {
        return ApiAdapter.read(
                list(entryPoints),
                new ApiAdapter.Lists(list(routers), list(services), list(middlewares)),
                ApiAdapter.Lists.EMPTY,
                Optional.empty());
    }

    /** The configuration of one YAML file. */
    public static TraefikConfig file(String yaml) {
        return FileAdapter.read("test.yaml", yaml);
    }

    private static List<JsonNode> list(String yaml) {
        return YamlTree.read(yaml).node().valueStream().toList();
    }
}
