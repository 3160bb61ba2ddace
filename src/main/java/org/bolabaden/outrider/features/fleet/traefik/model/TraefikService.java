package org.bolabaden.outrider.features.fleet.traefik.model;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** A service of Traefik: a load balancer with servers, or a service that hands requests to other services. */
public record TraefikService(Protocol protocol, String name, TraefikConfigTree definition) implements ConfigElement {

    /** Stands for a service that is not defined, refers to itself or is nested too deep. */
    public static TraefikService unknown(Protocol protocol, String name) {
        return new TraefikService(protocol, name, TraefikConfigTree.MISSING);
    }

    /**
     * The service's type in lower case, such as {@code loadbalancer} or {@code weighted}; {@code internal} for
     * Traefik's own services; else {@code unknown}.
     */
    public String type() {
        List<String> kinds = definition.beyond(UnknownConfigKeyFinder.STATUS_FIELDS + " middlewares");
        if (kinds.size() == 1) {
            return kinds.getFirst().toLowerCase(Locale.ROOT);
        }
        return provider().equals("internal") ? "internal" : Middleware.UNKNOWN;
    }

    /** The full names of the service's own middlewares (Traefik 3.7). */
    public List<String> middlewares() {
        return definition.at("middlewares").texts().stream().map(this::qualify).toList();
    }

    /** The full names of the services that get its requests, or copies of them. */
    public List<String> children() {
        return Stream.of("weighted", "highestRandomWeight", "failover", "mirroring")
                .map(definition::at)
                .flatMap(kind -> Stream.concat(
                        Stream.of(kind.at("service"), kind.at("fallback")),
                        Stream.of("services", "mirrors")
                                .flatMap(list -> kind.at(list).items().stream())
                                .map(child -> child.at("name"))))
                .map(TraefikConfigTree::text)
                .filter(child -> !child.isEmpty())
                .map(this::qualify)
                .distinct()
                .toList();
    }

    /** The URLs of a load balancer's servers; for TCP their addresses. */
    public List<String> servers() {
        return definition.at("loadBalancer", "servers").items().stream()
                .map(server ->
                        server.at(protocol == Protocol.HTTP ? "url" : "address").text())
                .toList();
    }

    /** The servers that Traefik's own health check has not taken out. */
    public List<String> healthyServers() {
        return servers().stream()
                .filter(url -> !definition.at("serverStatus", url).text().equals("DOWN"))
                .toList();
    }

    /** The port of the first server; 0 if there is none, or its URL names none. */
    public int port() {
        return servers().stream()
                .findFirst()
                .map(url ->
                        EntryPoint.portOf(url.replaceFirst("^[a-z0-9]+://", "").replaceFirst("/.*", "")))
                .orElse(0);
    }

    /** Returns true if the first server speaks HTTP/2 without TLS. */
    public boolean h2c() {
        return servers().stream().limit(1).anyMatch(url -> url.startsWith("h2c:"));
    }

    /** Returns true if the load balancer keeps a client with one server. */
    public boolean sticky() {
        return definition.at("loadBalancer", "sticky").exists();
    }

    @Override
    public List<String> unknownKeys() {
        return UnknownConfigKeyFinder.of(definition, protocol.key(), "services");
    }
}
