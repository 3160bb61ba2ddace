package org.bolabaden.outrider.features.fleet.discovery.routes;

import java.net.InetAddress;
import java.net.URI;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.routes.AuthMiddlewarePresence;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.routes.TraefikEntryPointNames;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.HopProbeResult;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.HopProbeSnapshot;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.NodeEntryPoint;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.NodeLinkReport;
import org.bolabaden.outrider.features.fleet.discovery.hops.HopChoices;
import org.bolabaden.outrider.features.fleet.discovery.services.FleetWideRoute;
import org.bolabaden.outrider.features.fleet.discovery.services.FleetWideRoutes;
import org.bolabaden.outrider.features.fleet.docker.PublishedPortService;
import org.bolabaden.outrider.features.fleet.gone.GoneNotes;
import org.bolabaden.outrider.features.fleet.holders.HolderOutcome;
import org.bolabaden.outrider.features.fleet.ownership.AbsentNodes;
import org.bolabaden.outrider.features.fleet.reports.FleetRouteClaims;
import org.bolabaden.outrider.features.fleet.routing.services.HostNameOwners;
import org.bolabaden.outrider.support.names.ClaimedHost;
import org.bolabaden.outrider.support.names.Endpoint;

/** Routes as nodes share them, with good defaults. The fleet has node1 at 10.8.0.1 and node2 at 10.8.0.2. */
public final class TestRoutes {
    public static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
    public static final NodeName HERE = new NodeName("node1");
    public static final NodeName OTHER = new NodeName("node2");
    public static final NodeAddresses NODES = new NodeAddresses(
            Map.of(OTHER, List.of(InetAddress.ofLiteral("10.8.0.2"))), List.of(InetAddress.ofLiteral("10.8.0.1")));

    private TestRoutes() {}

    /** Returns a route for the whole host that has existed for an hour. */
    public static NodeRoute route(String host) {
        return route(host, "Host(`" + host + "`)", "app", 8080, NOW.minusSeconds(3600));
    }

    public static NodeRoute route(String host, String rule, String router, int port, Instant since) {
        return route(host, rule, router, port, since, rule.length());
    }

    public static NodeRoute route(String host, String rule, String router, int port, Instant since, int priority) {
        return new NodeRoute(
                router + "@docker",
                router,
                port,
                rule,
                new ClaimedHost(host),
                !rule.contains("Path"),
                Optional.of("/"),
                AuthMiddlewarePresence.NONE,
                false,
                false,
                Map.of(EntryPointScheme.HTTPS, new OwnerRouter(priority, priority, "", HeaderHopRequirements.NONE)),
                since,
                Optional.empty());
    }

    public static NodeRoute since(NodeRoute route, Instant first) {
        return route(route.host().text(), route.rule(), route.service(), route.port(), first, priority(route));
    }

    /** Returns the route as one whose copies serve one at a time. */
    public static NodeRoute inTurn(NodeRoute route, Instant since) {
        return route.with(CopyPolicy.ONE_AT_A_TIME).since(since);
    }

    public static int priority(NodeRoute route) {
        return route.variant(route.mainScheme()).orElseThrow().priority();
    }

    public static HeaderHopRequirements needs(NodeRoute route) {
        return route.variant(route.mainScheme()).orElseThrow().requirements();
    }

    /** Returns the route with an allow list of these addresses. */
    public static NodeRoute allowing(NodeRoute route, String... addresses) {
        return needing(route, HeaderHopRequirements.NONE.allowing(List.of(addresses)));
    }

    public static NodeRoute needing(NodeRoute route, HeaderHopRequirements requirements) {
        return route.with(EntryPointScheme.HTTPS, new OwnerRouter(priority(route), priority(route), "", requirements));
    }

    /** Returns the route with another priority. */
    public static NodeRoute ranking(NodeRoute route, int priority) {
        return route.with(EntryPointScheme.HTTPS, new OwnerRouter(priority, priority, "", needs(route)));
    }

    /** Returns the routes with a router that the node does not share. */
    public static NodeRoutes keeping(NodeRoutes routes, String host, String rule, int priority) {
        return with(
                routes,
                List.of(new NodeRoutes.UnsharedRouter(
                        new ClaimedHost(host), priority, rule, Set.of(EntryPointScheme.HTTPS))),
                routes.capabilities());
    }

    /**
     * Returns the routes with the settings of the node's HTTPS entry point, and whether it has a HAProxy for the hop.
     */
    public static NodeRoutes telling(NodeRoutes routes, boolean carries, TraefikCapabilities.OfEntryPoint entryPoint) {
        return with(
                routes,
                routes.localOnly(),
                Optional.of(new TraefikCapabilities(
                        true,
                        true,
                        carries,
                        List.of(),
                        List.of(),
                        Map.of(EntryPointScheme.HTTPS, entryPoint),
                        NodeLinkReport.WHOLE)));
    }

    /** An entry point that takes the PROXY protocol from these ranges. */
    public static TraefikCapabilities.OfEntryPoint entryPoint(String... proxyTrusted) {
        return new TraefikCapabilities.OfEntryPoint(List.of(), List.of(proxyTrusted), List.of(), List.of(), "", false);
    }

    public static NodeRoutes with(
            NodeRoutes routes, List<NodeRoutes.UnsharedRouter> localOnly, Optional<TraefikCapabilities> capabilities) {
        return new NodeRoutes(
                routes.edge(),
                routes.plainEdge(),
                routes.entryPoints(),
                routes.routes(),
                routes.closed(),
                localOnly,
                routes.readTimeout(),
                capabilities);
    }

    /** The routes of a node whose Traefik is at that address. */
    public static NodeRoutes at(String address, NodeRoute... routes) {
        return new NodeRoutes(
                URI.create("https://" + address + ":443"),
                Optional.of(URI.create("http://" + address)),
                new TraefikEntryPointNames(Optional.of("websecure"), Optional.of("web"), true, false),
                List.of(routes),
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty());
    }

    /** Returns the shared routes when all nodes are alive and services.yaml is empty. */
    public static List<FleetWideRoute> shared(Map<NodeName, NodeRoutes> words, Instant now) {
        return shared(words, AbsentNodes.ALL_ALIVE, now);
    }

    public static List<FleetWideRoute> shared(Map<NodeName, NodeRoutes> words, AbsentNodes nodes, Instant now) {
        HostNameOwners owners = owners(Registry.EMPTY, words, Map.of(), nodes, now);
        return FleetWideRoutes.of(owners.routes(), owners.ownership(), Registry.EMPTY)
                .routes();
    }

    /** Lets the routes compete in a fleet without holders and gone names. */
    public static HostNameOwners owners(
            Registry registry,
            Map<NodeName, NodeRoutes> routesByNode,
            Map<NodeName, List<PublishedPortService>> containers,
            AbsentNodes nodes,
            Instant now) {
        FleetRouteClaims claims = FleetRouteClaims.of(routesByNode, containers);
        return HostNameOwners.of(registry, routesByNode, claims, nodes, GoneNotes.EMPTY, HolderOutcome.NONE, now);
    }

    /** Returns the results of probes that each entry point has passed. The name node_1 leads to 10.8.0.1. */
    public static HopProbeSnapshot probed(Map<NodeName, NodeRoutes> routesByNode) {
        Map<NodeEntryPoint, HopProbeResult> results = new HashMap<>();
        routesByNode.forEach((node, routes) -> Stream.of(EntryPointScheme.values())
                .forEach(scheme -> routes.edge(scheme)
                        .ifPresent(edge -> results.put(
                                new NodeEntryPoint(node, scheme),
                                new HopProbeResult(probedAt(Endpoint.of(edge)), true, true, true)))));
        return new HopProbeSnapshot("key", Map.of("node_1", NODES.own()), results, "", results.keySet(), Map.of());
    }

    private static Endpoint probedAt(Endpoint edge) {
        return edge.host().equals("node_1") ? new Endpoint("10.8.0.1", edge.port()) : edge;
    }

    /** Returns the hop choices as node1 sees them. */
    public static HopChoices choices(NodeRoutes own, NodeRoutes other, HopProbeSnapshot snapshot) {
        return new HopChoices(HERE, Map.of(HERE, own, OTHER, other), NODES, snapshot);
    }
}
