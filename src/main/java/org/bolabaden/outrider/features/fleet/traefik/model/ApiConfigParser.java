package org.bolabaden.outrider.features.fleet.traefik.model;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/** Makes a configuration of the lists that Traefik's API returns. */
public final class ApiConfigParser {
    private ApiConfigParser() {}

    /** The API's lists of one protocol. */
    public record Lists(List<JsonNode> routers, List<JsonNode> services, List<JsonNode> middlewares) {
        /** The lists of a protocol without routers, services or middlewares. */
        public static final Lists EMPTY = new Lists(List.of(), List.of(), List.of());
    }

    /**
     * Builds a configuration from the API's lists.
     *
     * @param oldRules see {@link TraefikConfig#oldRules()}
     */
    public static TraefikConfig read(List<JsonNode> entryPoints, Lists http, Lists tcp, Optional<Boolean> oldRules) {
        return read(entryPoints, http, tcp, oldRules, TraefikConfig.EMPTY);
    }

    /**
     * Builds the same configuration, and takes the routers that have not changed from one that this class has built
     * before.
     */
    public static TraefikConfig read(
            List<JsonNode> entryPoints, Lists http, Lists tcp, Optional<Boolean> oldRules, TraefikConfig before) {
        return new TraefikConfig(
                named(entryPoints, EntryPoint::new),
                routing(Protocol.HTTP, http, before.http().routers()),
                routing(Protocol.TCP, tcp, before.tcp().routers()),
                Map.of(),
                List.of(),
                oldRules);
    }

    private static TraefikConfig.Routing routing(Protocol protocol, Lists lists, Map<String, Router> before) {
        Set<Origin> origins = new HashSet<>();
        Set<Origin> split = new HashSet<>();
        Set<String> names = new HashSet<>();
        List<JsonNode> routers =
                lists.routers().stream().map(WithheldRule::restored).toList();
        for (JsonNode router : routers) {
            names.add(router.path("name").asText());
            Origin.of(new TraefikConfigTree(router))
                    .filter(origin -> !origins.add(origin))
                    .ifPresent(split::add);
        }
        return new TraefikConfig.Routing(
                named(routers, (name, router) -> {
                    String shortName = Origin.of(router)
                            .filter(origin -> names.contains(origin.name()) || split.contains(origin))
                            .map(Origin::name)
                            .orElse(name);
                    Router known = before.get(name);
                    // The API fills in the ruleSyntax of every router in the old syntax.
                    return known != null
                                    && known.shortName().equals(shortName)
                                    && known.definition().equals(router)
                            ? known
                            : Router.of(protocol, name, shortName, router, Rule.Syntax.V3);
                }),
                named(lists.services(), (name, service) -> new TraefikService(protocol, name, service)),
                named(lists.middlewares(), (name, middleware) -> new Middleware(protocol, name, middleware)));
    }

    /**
     * Identifies the original of a router in the API's list that may be a copy. Traefik copies a router with several
     * entry points for each one that has defaults, and puts that entry point's name in front. The original stays for
     * the other entry points, if there are any.
     */
    private record Origin(String name, String rule, String service) {
        static Optional<Origin> of(TraefikConfigTree router) {
            String name = router.at("name").text();
            return router.at("entryPoints").texts().stream()
                    .filter(entryPoint -> name.startsWith(entryPoint + "-"))
                    // Traefik makes no copy for an entry point that it lacks.
                    .filter(entryPoint ->
                            !router.at("error").texts().contains("entryPoint \"" + entryPoint + "\" doesn't exist"))
                    .findFirst()
                    .map(entryPoint -> new Origin(
                            name.substring(entryPoint.length() + 1),
                            router.at("rule").text(),
                            router.at("service").text()));
        }
    }

    private static <E extends ConfigElement> Map<String, E> named(
            List<JsonNode> list, BiFunction<String, TraefikConfigTree, E> element) {
        return TraefikConfig.byName(
                list.stream().map(one -> element.apply(one.path("name").asText(), new TraefikConfigTree(one))));
    }
}
