package org.bolabaden.outrider.features.fleet.traefik.model;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;

/** Configurations for tests. */
public final class Configs {
    private Configs() {}

    /** The configuration of a Traefik whose API lists these, each a YAML list. */
    public static TraefikConfig api(String entryPoints, String routers, String services, String middlewares) {
        return api(entryPoints, lists(routers, services, middlewares), ApiConfigParser.Lists.EMPTY);
    }

    /** The configuration of a Traefik with these entry points as a YAML list, and these lists for HTTP and TCP. */
    public static TraefikConfig api(String entryPoints, ApiConfigParser.Lists http, ApiConfigParser.Lists tcp) {
        return ApiConfigParser.read(list(entryPoints), http, tcp, Optional.empty());
    }

    /** The lists of one protocol in Traefik's API, each a YAML list. */
    public static ApiConfigParser.Lists lists(String routers, String services, String middlewares) {
        return new ApiConfigParser.Lists(list(routers), list(services), list(middlewares));
    }

    /** The configuration of one YAML file. */
    public static TraefikConfig file(String yaml) {
        return FileConfigParser.read("test.yaml", yaml);
    }

    private static List<JsonNode> list(String yaml) {
        return YamlTree.read(yaml).node().valueStream().toList();
    }
}
