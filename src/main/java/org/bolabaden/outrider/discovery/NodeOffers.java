package org.bolabaden.outrider.discovery;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.registry.EntryPoints;

/**
 * What a node says of its Traefik to the others. Immutable.
 *
 * @param edge where the others reach it
 * @param plainEdge where they reach it over plain HTTP; empty: nowhere
 * @param entryPoints what it calls the entry points of both
 * @param routes what it takes for them, by host and router
 * @param closed hosts that want something of visitors which no other node can pass on, such as a client certificate
 * @param home routers that this node keeps for itself, so that its file for Traefik has none before them
 * @param readTimeout within which a visitor has to send his request; empty: he has all the time
 */
public record NodeOffers(
        URI edge,
        Optional<URI> plainEdge,
        EntryPoints entryPoints,
        List<OfferedRoute> routes,
        List<String> closed,
        List<HomeRouter> home,
        Optional<Duration> readTimeout) {
    public NodeOffers {
        routes = List.copyOf(routes);
        closed = List.copyOf(closed);
        home = List.copyOf(home);
    }

    /** A router for that host. */
    public record HomeRouter(String host, int priority) {}
}
