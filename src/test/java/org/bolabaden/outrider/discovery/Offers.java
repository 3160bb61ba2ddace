package org.bolabaden.outrider.discovery;

import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.registry.EntryPoints;

/** Routes as nodes offer them, with good defaults. */
final class Offers {
    static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");

    private Offers() {}

    /** A route for all of a host, there since a while. */
    static OfferedRoute route(String host) {
        return route(host, "Host(`" + host + "`)", "app", 8080, NOW.minusSeconds(3600));
    }

    static OfferedRoute route(String host, String rule, String router, int port, Instant since) {
        return route(host, rule, router, port, since, rule.length());
    }

    static OfferedRoute route(String host, String rule, String router, int port, Instant since, int priority) {
        return new OfferedRoute(
                router + "@docker",
                router,
                port,
                rule,
                host,
                !rule.contains("Path"),
                "/",
                priority,
                true,
                false,
                false,
                List.of(),
                false,
                false,
                since,
                Optional.empty());
    }

    /** The same for these addresses alone. */
    static OfferedRoute allowing(OfferedRoute route, String... addresses) {
        return with(route, route.priority(), List.of(addresses));
    }

    /** The same with another priority. */
    static OfferedRoute ranking(OfferedRoute route, int priority) {
        return with(route, priority, route.allowed());
    }

    private static OfferedRoute with(OfferedRoute route, int priority, List<String> allowed) {
        return new OfferedRoute(
                route.router(),
                route.service(),
                route.port(),
                route.rule(),
                route.host(),
                route.whole(),
                route.path(),
                priority,
                route.secure(),
                route.plain(),
                route.login(),
                allowed,
                route.http2(),
                route.sticky(),
                route.since(),
                route.gone());
    }

    /** The same with a router that the node keeps for itself. */
    static NodeOffers keeping(NodeOffers word, String host, int priority) {
        return new NodeOffers(
                word.edge(),
                word.plainEdge(),
                word.entryPoints(),
                word.routes(),
                word.closed(),
                List.of(new NodeOffers.HomeRouter(host, priority)),
                word.readTimeout());
    }

    /** The word of a node whose Traefik is at that address. */
    static NodeOffers at(String address, OfferedRoute... routes) {
        return new NodeOffers(
                URI.create("https://" + address + ":443"),
                Optional.of(URI.create("http://" + address)),
                new EntryPoints(Optional.of("websecure"), Optional.of("web"), true, false),
                List.of(routes),
                List.of(),
                List.of(),
                Optional.empty());
    }
}
