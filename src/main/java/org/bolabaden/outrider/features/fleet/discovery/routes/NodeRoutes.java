package org.bolabaden.outrider.features.fleet.discovery.routes;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.routes.HopSecret;
import org.bolabaden.outrider.core.config.routes.TraefikEntryPointNames;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.NodeLinkReport;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughReport;
import org.bolabaden.outrider.support.names.ClaimedHost;

/**
 * The description of a node's Traefik that the node sends to its peers. Immutable.
 *
 * @param edge where the other nodes reach this Traefik
 * @param plainEdge where they reach it over plain HTTP; empty if they cannot
 * @param entryPoints its names for the entry points of both edges
 * @param routes the routes that it serves for other nodes, sorted by host and router
 * @param closed hosts that demand something of clients which no other node can pass on, such as a client certificate
 * @param localOnly the routers that the node does not share
 * @param readTimeout the time in which a client must send the request; empty if there is no limit
 * @param capabilities the settings that decide which hop may be used; empty if the node's release knows only the hop by
 *     headers
 * @param passthrough the names that other nodes pass through to it
 */
public record NodeRoutes(
        URI edge,
        Optional<URI> plainEdge,
        TraefikEntryPointNames entryPoints,
        List<NodeRoute> routes,
        List<String> closed,
        List<UnsharedRouter> localOnly,
        Optional<Duration> readTimeout,
        Optional<TraefikCapabilities> capabilities,
        PassthroughReport passthrough) {

    public NodeRoutes {
        routes = List.copyOf(routes);
        closed = List.copyOf(closed);
        localOnly = List.copyOf(localOnly);
    }

    /** Creates the routes of a node that has no name to pass through. */
    public NodeRoutes(
            URI edge,
            Optional<URI> plainEdge,
            TraefikEntryPointNames entryPoints,
            List<NodeRoute> routes,
            List<String> closed,
            List<UnsharedRouter> localOnly,
            Optional<Duration> readTimeout,
            Optional<TraefikCapabilities> capabilities) {
        this(
                edge,
                plainEdge,
                entryPoints,
                routes,
                closed,
                localOnly,
                readTimeout,
                capabilities,
                PassthroughReport.NONE);
    }

    public NodeRoutes with(PassthroughReport report) {
        return new NodeRoutes(
                edge, plainEdge, entryPoints, routes, closed, localOnly, readTimeout, capabilities, report);
    }

    public NodeRoutes withRoutes(List<NodeRoute> others) {
        return new NodeRoutes(
                edge, plainEdge, entryPoints, others, closed, localOnly, readTimeout, capabilities, passthrough);
    }

    /** Returns a copy with other edge URLs. */
    public NodeRoutes at(URI otherEdge, Optional<URI> otherPlainEdge) {
        return new NodeRoutes(
                otherEdge,
                otherPlainEdge,
                entryPoints,
                routes,
                closed,
                localOnly,
                readTimeout,
                capabilities,
                passthrough);
    }

    /** Returns a copy that keeps the URLs and settings of the node's Traefik, and has no routes. */
    public NodeRoutes withoutRoutes() {
        return new NodeRoutes(edge, plainEdge, entryPoints, List.of(), List.of(), List.of(), readTimeout, capabilities);
    }

    /**
     * Returns these routes for a node that redirects plain HTTP itself, and so need not ask for the owner's
     * redirection.
     */
    public NodeRoutes withoutRedirects() {
        if (!entryPoints.redirects()) {
            return this;
        }
        return withRoutes(routes.stream().map(NodeRoute::withoutRedirect).toList());
    }

    /** Returns the URL of the node's entry point for that scheme; empty if it has none. */
    public Optional<URI> edge(EntryPointScheme scheme) {
        return Stream.concat(plainEdge.stream(), Stream.of(edge))
                .filter(url -> scheme.word().equals(url.getScheme()))
                .findFirst();
    }

    /** Returns the hop secret of the node's requests; empty if its release sends none. */
    public Optional<HopSecret> secret() {
        return capabilities.flatMap(TraefikCapabilities::secret);
    }

    public NodeRoutes with(WildcardHostReport found) {
        return new NodeRoutes(
                edge,
                plainEdge,
                entryPoints,
                routes,
                closed,
                localOnly,
                readTimeout,
                capabilities.map(known -> known.with(found)),
                passthrough);
    }

    public WildcardHostReport patterns() {
        return capabilities.map(TraefikCapabilities::patterns).orElse(WildcardHostReport.NONE);
    }

    /** Returns the routers that take hosts which they do not name, shared or not. */
    public List<WildcardRouter> wildcards() {
        return capabilities.map(TraefikCapabilities::wildcards).orElse(List.of());
    }

    /** Returns the node's report of its links to the other nodes. */
    public NodeLinkReport links() {
        return capabilities.map(TraefikCapabilities::links).orElse(NodeLinkReport.WHOLE);
    }

    public NodeRoutes with(NodeLinkReport links) {
        return new NodeRoutes(
                edge,
                plainEdge,
                entryPoints,
                routes,
                closed,
                localOnly,
                readTimeout,
                capabilities.map(known -> known.with(links)),
                passthrough);
    }

    /** Returns the settings of the node's entry point for that scheme; empty if it has none or does not report them. */
    public Optional<TraefikCapabilities.OfEntryPoint> capabilitiesAt(EntryPointScheme scheme) {
        return capabilities.map(known -> known.entryPoints().get(scheme));
    }

    /**
     * A router for a host that its node does not share.
     *
     * @param rule its rule, restricted to that host; empty if each node keeps the host to itself, or the rule is
     *     unknown
     * @param schemes the schemes of the entry points at which it listens
     * @param tlsOptions the TLS options that it gives the host; empty for the default ones, or if other nodes cannot
     *     apply them
     */
    public record UnsharedRouter(
            ClaimedHost host, int priority, String rule, Set<EntryPointScheme> schemes, String tlsOptions) {
        public UnsharedRouter {
            schemes = Set.copyOf(schemes);
        }

        /** Describes a router without TLS options of its own. */
        public UnsharedRouter(ClaimedHost host, int priority, String rule, Set<EntryPointScheme> schemes) {
            this(host, priority, rule, schemes, "");
        }
    }
}
