package org.bolabaden.outrider.discovery;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.discovery.passthrough.PassedOffers;
import org.bolabaden.outrider.discovery.ways.Links;
import org.bolabaden.outrider.registry.EdgeScheme;
import org.bolabaden.outrider.registry.EntryPoints;

/**
 * What a node tells the others of its Traefik. Immutable.
 *
 * @param edge where the others reach it
 * @param plainEdge where they reach it over plain HTTP; empty: nowhere
 * @param entryPoints what it calls the entry points of both
 * @param routes what it takes for them, by host and router
 * @param closed hosts that want something of visitors which no other node can pass on, such as a client certificate
 * @param home routers that this node keeps for itself
 * @param readTimeout within which a visitor has to send his request; empty: there is no limit
 * @param facts what decides which hop may be used; empty: the node runs a release that knows the hop by headers alone
 * @param passed the names that other nodes pass through to it
 */
public record NodeOffers(
        URI edge,
        Optional<URI> plainEdge,
        EntryPoints entryPoints,
        List<OfferedRoute> routes,
        List<String> closed,
        List<HomeRouter> home,
        Optional<Duration> readTimeout,
        Optional<EdgeFacts> facts,
        PassedOffers passed) {

    public NodeOffers {
        routes = List.copyOf(routes);
        closed = List.copyOf(closed);
        home = List.copyOf(home);
    }

    /** Of a node that has no name to pass through. */
    public NodeOffers(
            URI edge,
            Optional<URI> plainEdge,
            EntryPoints entryPoints,
            List<OfferedRoute> routes,
            List<String> closed,
            List<HomeRouter> home,
            Optional<Duration> readTimeout,
            Optional<EdgeFacts> facts) {
        this(edge, plainEdge, entryPoints, routes, closed, home, readTimeout, facts, PassedOffers.NONE);
    }

    NodeOffers with(PassedOffers names) {
        return new NodeOffers(edge, plainEdge, entryPoints, routes, closed, home, readTimeout, facts, names);
    }

    /** The same at another edge. */
    NodeOffers at(URI otherEdge, Optional<URI> otherPlainEdge) {
        return new NodeOffers(otherEdge, otherPlainEdge, entryPoints, routes, closed, home, readTimeout, facts, passed);
    }

    /** The same with its edge alone, and nothing to serve. */
    NodeOffers withoutRoutes() {
        return new NodeOffers(edge, plainEdge, entryPoints, List.of(), List.of(), List.of(), readTimeout, facts);
    }

    /** The URL of the entry point for that scheme; empty: the node has none. */
    Optional<URI> edge(EdgeScheme scheme) {
        return Stream.concat(plainEdge.stream(), Stream.of(edge))
                .filter(url -> scheme.word().equals(url.getScheme()))
                .findFirst();
    }

    /** What the node says of its links to the others. */
    Links links() {
        return facts.map(EdgeFacts::links).orElse(Links.WHOLE);
    }

    NodeOffers with(Links links) {
        return new NodeOffers(
                edge,
                plainEdge,
                entryPoints,
                routes,
                closed,
                home,
                readTimeout,
                facts.map(known -> known.with(links)),
                passed);
    }

    /** How the entry point for that scheme is set; empty: the node has none, or does not say. */
    Optional<EdgeFacts.Door> door(EdgeScheme scheme) {
        return facts.map(known -> known.doors().get(scheme));
    }

    /**
     * A router for that host which stays at home.
     *
     * @param rule what it takes of that host; empty: the name is each node's own, or the rule is not known
     * @param schemes at which it listens
     */
    public record HomeRouter(String host, int priority, String rule, Set<EdgeScheme> schemes) {
        public HomeRouter {
            schemes = Set.copyOf(schemes);
        }
    }
}
