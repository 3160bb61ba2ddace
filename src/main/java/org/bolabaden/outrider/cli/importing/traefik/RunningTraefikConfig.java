package org.bolabaden.outrider.cli.importing.traefik;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.bolabaden.outrider.features.fleet.docker.Container;
import org.bolabaden.outrider.features.fleet.traefik.model.ApiConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.LabelConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfigTree;

/**
 * What a running Traefik knows and no label says: its entry points, the names that its {@code defaultRule} gives to
 * containers, and the routers and middlewares of its other providers.
 */
public record RunningTraefikConfig(TraefikConfig config) {
    /** The value for an import in which no Traefik was asked. */
    public static final RunningTraefikConfig NONE = new RunningTraefikConfig(TraefikConfig.EMPTY);

    private static final String PROJECT = "com.docker.compose.project";
    private static final String SERVICE = "com.docker.compose.service";

    /** Fetches all pages of a list from Traefik's API. */
    public interface Lists {
        List<JsonNode> list(String path) throws IOException;
    }

    /** Reads the entry points, routers, services and middlewares from Traefik's API. */
    public static RunningTraefikConfig read(Lists api) throws IOException {
        return new RunningTraefikConfig(
                ApiConfigParser.read(api.list("entrypoints"), lists(api, "http"), lists(api, "tcp"), Optional.empty()));
    }

    private static ApiConfigParser.Lists lists(Lists api, String protocol) throws IOException {
        return new ApiConfigParser.Lists(
                api.list(protocol + "/routers"), api.list(protocol + "/services"), api.list(protocol + "/middlewares"));
    }

    /** The name of the router that Traefik makes for a container without one. */
    static String defaultName(Container container) {
        Map<String, String> labels = container.labels();
        return (labels.containsKey(SERVICE) ? labels.get(SERVICE) + "-" + labels.get(PROJECT) : container.place())
                .replaceAll("[^A-Za-z0-9]+", "-");
    }

    /** The rule that Traefik has for that router of a container. */
    Optional<String> rule(String router) {
        return config.http().routers().values().stream()
                .filter(one -> one.shortName().equals(router + "@" + LabelConfigParser.PROVIDER))
                .map(Router::ruleText)
                .findFirst();
    }

    /**
     * Returns Traefik's configuration as a source for the import, without its internal routers and Outrider's.
     *
     * @param read the full names of the routers that files and labels have already given, which are left out too
     */
    TraefikConfigSource source(Set<String> read) {
        Map<String, String> unreachable = new HashMap<>();
        List.of(config.http(), config.tcp())
                .forEach(routing -> routing.services()
                        .forEach((name, service) -> service.servers().stream()
                                .filter(server -> !isReached(server))
                                .findFirst()
                                .ifPresent(server -> unreachable.put(
                                        name,
                                        server.replaceFirst("//[^/]*@", "//")
                                                + " is a name or address that other nodes cannot reach"))));
        return new TraefikConfigSource(
                router -> router + " (Traefik)",
                new TraefikConfig(
                        Map.of(),
                        without(read, config.http()),
                        without(read, config.tcp()),
                        Map.of(),
                        List.of(),
                        Optional.empty()),
                TraefikConfigTree.MISSING,
                List.of(),
                unreachable,
                Optional.empty(),
                List.of());
    }

    private static TraefikConfig.Routing without(Set<String> read, TraefikConfig.Routing routing) {
        Map<String, Router> routers = new TreeMap<>(routing.routers());
        routers.values()
                .removeIf(router ->
                        router.isOwn() || router.provider().equals("internal") || read.contains(router.shortName()));
        return new TraefikConfig.Routing(routers, routing.services(), routing.middlewares());
    }

    /**
     * Returns true if other nodes can reach the server. Names without a dot and Docker's own networks work only on
     * Traefik's host.
     */
    static boolean isReached(String server) {
        return server.matches(
                "(\\w+://)?(?!127\\.|172\\.(1[6-9]|2[0-9]|3[01])\\.)[A-Za-z0-9-]+(\\.[A-Za-z0-9-]+)+(:[0-9]{1,5})?/*");
    }
}
