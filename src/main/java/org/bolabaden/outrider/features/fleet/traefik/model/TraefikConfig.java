package org.bolabaden.outrider.features.fleet.traefik.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Traefik's configuration at one time, or the part of it that one source defines. All maps are by full name, in the
 * order of the names.
 *
 * @param entryPoints known from the API alone
 * @param tlsOptions known from files alone
 * @param unreadableFiles files that may define more than is here
 * @param oldRules true if rules without a {@code ruleSyntax} are in the syntax of Traefik 2; empty if that is not known
 */
public record TraefikConfig(
        Map<String, EntryPoint> entryPoints,
        Routing http,
        Routing tcp,
        Map<String, TlsOptions> tlsOptions,
        List<String> unreadableFiles,
        Optional<Boolean> oldRules) {
    /** A configuration with nothing in it. */
    public static final TraefikConfig EMPTY =
            new TraefikConfig(Map.of(), Routing.EMPTY, Routing.EMPTY, Map.of(), List.of(), Optional.empty());

    /** The routers, services and middlewares of one protocol. */
    public record Routing(
            Map<String, Router> routers, Map<String, TraefikService> services, Map<String, Middleware> middlewares) {
        static final Routing EMPTY = new Routing(Map.of(), Map.of(), Map.of());

        private boolean isWhole() {
            return routers.values().stream()
                    .filter(Router::enabled)
                    .allMatch(router -> (router.service().isEmpty() || has(services, router.service()))
                            && router.middlewares().stream().allMatch(name -> has(middlewares, name)));
        }

        private static boolean has(Map<String, ?> elements, String name) {
            return name.endsWith("@internal") || elements.containsKey(name);
        }

        /** Returns the services under which Traefik counts each router's requests, by the router's short name. */
        public Map<String, List<String>> countedServices() {
            Map<String, List<String>> counted = new HashMap<>();
            routers.values().forEach(router -> counted.put(router.shortName(), withChildren(router.service())));
            return counted;
        }

        /**
         * Returns the service and its children, since Traefik counts only at load balancers. Mirrors are left out:
         * their responses reach no client.
         */
        private List<String> withChildren(String name) {
            return Stream.concat(
                            Stream.of(name),
                            Stream.ofNullable(services.get(name))
                                    .filter(service -> !service.type().equals("mirroring"))
                                    .flatMap(service -> service.children().stream()))
                    .toList();
        }

        /**
         * Returns the hosts whose routers with TLS at that entry point are all disabled, each with these routers.
         * Traefik still applies their TLS options.
         */
        public Map<String, List<Router>> onlyBrokenAt(String entryPoint) {
            Map<String, List<Router>> byHost = new TreeMap<>();
            if (routers.values().stream().allMatch(Router::enabled)) {
                return byHost;
            }
            for (Router router : routers.values()) {
                if (router.entryPoints().contains(entryPoint)
                        && router.tlsOptions().isPresent()) {
                    router.rule()
                            .map(Rule::hosts)
                            .orElse(Set.of())
                            .forEach(host -> byHost.computeIfAbsent(host, _ -> new ArrayList<>())
                                    .add(router));
                }
            }
            byHost.values().removeIf(naming -> naming.stream().anyMatch(Router::enabled));
            return byHost;
        }

        private Routing with(Routing other) {
            return new Routing(
                    merged(routers, other.routers),
                    merged(services, other.services),
                    merged(middlewares, other.middlewares));
        }
    }

    /** Returns true if an entry point is for UDP. */
    public boolean listensForUdp() {
        return entryPoints.values().stream().anyMatch(EntryPoint::udp);
    }

    public Routing of(Protocol protocol) {
        return protocol == Protocol.HTTP ? http : tcp;
    }

    /**
     * Merges two configurations. Where two elements have one name this configuration wins, as the first file does in
     * Traefik.
     */
    public TraefikConfig with(TraefikConfig other) {
        return new TraefikConfig(
                merged(entryPoints, other.entryPoints),
                http.with(other.http),
                tcp.with(other.tcp),
                merged(tlsOptions, other.tlsOptions),
                Stream.concat(unreadableFiles.stream(), other.unreadableFiles.stream())
                        .toList(),
                oldRules.or(other::oldRules));
    }

    /** Adds the TLS options and the list of unreadable files, which only the files show, to the API's configuration. */
    public TraefikConfig withTlsOptionsOf(TraefikConfig files) {
        return new TraefikConfig(entryPoints, http, tcp, files.tlsOptions, files.unreadableFiles, oldRules);
    }

    /**
     * Returns false if a working router's service or middleware is missing: then a container came or went between two
     * requests to the API.
     */
    public boolean isWhole() {
        return http.isWhole() && tcp.isWhole();
    }

    /** Indexes elements by name. If two have one name, the first counts. */
    static <E extends ConfigElement> Map<String, E> byName(Stream<E> elements) {
        Map<String, E> named = new TreeMap<>();
        elements.forEach(element -> named.putIfAbsent(element.name(), element));
        return Collections.unmodifiableMap(named);
    }

    private static <E extends ConfigElement> Map<String, E> merged(Map<String, E> first, Map<String, E> second) {
        return second.isEmpty() ? first : byName(Stream.concat(first.values().stream(), second.values().stream()));
    }
}
