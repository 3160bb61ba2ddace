package org.bolabaden.outrider.fleet.discovery.offers;

import java.net.InetAddress;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.config.registry.routes.EdgeScheme;
import org.bolabaden.outrider.config.registry.routes.EntryPoints;
import org.bolabaden.outrider.config.registry.routes.GuardMiddlewareKind;
import org.bolabaden.outrider.config.registry.routes.ReplicaMode;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.discovery.hops.HopSelector;
import org.bolabaden.outrider.fleet.discovery.links.KnownHops;
import org.bolabaden.outrider.fleet.discovery.links.NodeLinkReport;
import org.bolabaden.outrider.fleet.discovery.services.SharedRoute;
import org.bolabaden.outrider.fleet.discovery.services.SharedRoutes;
import org.bolabaden.outrider.fleet.docker.PublishedService;
import org.bolabaden.outrider.fleet.gone.GoneNameLedger;
import org.bolabaden.outrider.fleet.holder.ElectionOutcome;
import org.bolabaden.outrider.fleet.ownership.DeadAndRenamedNodes;
import org.bolabaden.outrider.fleet.routing.reports.FleetClaims;
import org.bolabaden.outrider.fleet.routing.services.HostOwners;
import org.bolabaden.outrider.support.names.ClaimedHost;

/** Routes as nodes offer them, with good defaults. The fleet has node1 at 10.8.0.1 and node2 at 10.8.0.2. */
public final class Offers {
    public static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
    public static final NodeName HERE = new NodeName("node1");
    public static final NodeName OTHER = new NodeName("node2");
    public static final NodeAddresses NODES = new NodeAddresses(
            Map.of(OTHER, List.of(InetAddress.ofLiteral("10.8.0.2"))), List.of(InetAddress.ofLiteral("10.8.0.1")));

    private Offers() {}

    /** Returns a route for the whole host that has existed for an hour. */
    public static OfferedRoute route(String host) {
        return route(host, "Host(`" + host + "`)", "app", 8080, NOW.minusSeconds(3600));
    }

    public static OfferedRoute route(String host, String rule, String router, int port, Instant since) {
        return route(host, rule, router, port, since, rule.length());
    }

    public static OfferedRoute route(String host, String rule, String router, int port, Instant since, int priority) {
        return new OfferedRoute(
                router + "@docker",
                router,
                port,
                rule,
                new ClaimedHost(host),
                !rule.contains("Path"),
                Optional.of("/"),
                GuardMiddlewareKind.NONE,
                false,
                false,
                Map.of(EdgeScheme.HTTPS, new OfferedSchemeRouter(priority, priority, "", HeaderHopRequirements.NONE)),
                since,
                Optional.empty());
    }

    public static OfferedRoute since(OfferedRoute route, Instant first) {
        return route(route.host().text(), route.rule(), route.service(), route.port(), first, priority(route));
    }

    /** Returns the route as one whose copies serve one at a time. */
    public static OfferedRoute inTurn(OfferedRoute route, Instant since) {
        return route.with(ReplicaMode.ONE_AT_A_TIME).since(since);
    }

    public static int priority(OfferedRoute route) {
        return route.variant(route.mainScheme()).orElseThrow().priority();
    }

    public static HeaderHopRequirements needs(OfferedRoute route) {
        return route.variant(route.mainScheme()).orElseThrow().needs();
    }

    /** Returns the route with an allow list of these addresses. */
    public static OfferedRoute allowing(OfferedRoute route, String... addresses) {
        return needing(route, HeaderHopRequirements.NONE.allowing(List.of(addresses)));
    }

    public static OfferedRoute needing(OfferedRoute route, HeaderHopRequirements needs) {
        return route.with(EdgeScheme.HTTPS, new OfferedSchemeRouter(priority(route), priority(route), "", needs));
    }

    /** Returns the route with another priority. */
    public static OfferedRoute ranking(OfferedRoute route, int priority) {
        return route.with(EdgeScheme.HTTPS, new OfferedSchemeRouter(priority, priority, "", needs(route)));
    }

    /** Returns the offers with a router that the node does not share. */
    public static NodeOffers keeping(NodeOffers said, String host, String rule, int priority) {
        return with(
                said,
                List.of(new NodeOffers.HomeRouter(new ClaimedHost(host), priority, rule, Set.of(EdgeScheme.HTTPS))),
                said.facts());
    }

    /**
     * Returns the offers with the settings of the node's HTTPS entry point, and whether it has a HAProxy for the hop.
     */
    public static NodeOffers telling(NodeOffers said, boolean carries, TraefikEdgeSettings.OfEntryPoint entryPoint) {
        return with(
                said,
                said.home(),
                Optional.of(new TraefikEdgeSettings(
                        true,
                        true,
                        carries,
                        List.of(),
                        List.of(),
                        Map.of(EdgeScheme.HTTPS, entryPoint),
                        NodeLinkReport.WHOLE)));
    }

    /** An entry point that takes the PROXY protocol from these ranges. */
    public static TraefikEdgeSettings.OfEntryPoint entryPoint(String... proxyTrusted) {
        return new TraefikEdgeSettings.OfEntryPoint(List.of(), List.of(proxyTrusted), List.of(), List.of(), "");
    }

    private static NodeOffers with(
            NodeOffers said, List<NodeOffers.HomeRouter> home, Optional<TraefikEdgeSettings> facts) {
        return new NodeOffers(
                said.edge(),
                said.plainEdge(),
                said.entryPoints(),
                said.routes(),
                said.closed(),
                home,
                said.readTimeout(),
                facts);
    }

    /** The offers of a node whose Traefik is at that address. */
    public static NodeOffers at(String address, OfferedRoute... routes) {
        return new NodeOffers(
                URI.create("https://" + address + ":443"),
                Optional.of(URI.create("http://" + address)),
                new EntryPoints(Optional.of("websecure"), Optional.of("web"), true, false),
                List.of(routes),
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty());
    }

    /** Returns the shared routes when all nodes are alive and services.yaml is empty. */
    public static List<SharedRoute> shared(Map<NodeName, NodeOffers> words, Instant now) {
        return shared(words, DeadAndRenamedNodes.ALL_ALIVE, now);
    }

    public static List<SharedRoute> shared(Map<NodeName, NodeOffers> words, DeadAndRenamedNodes nodes, Instant now) {
        HostOwners owners = owners(Registry.EMPTY, words, Map.of(), nodes, now);
        return SharedRoutes.of(owners.routes(), owners.ownership(), Registry.EMPTY)
                .routes();
    }

    /** Lets the offers compete in a fleet without holders and gone names. */
    public static HostOwners owners(
            Registry files,
            Map<NodeName, NodeOffers> offers,
            Map<NodeName, List<PublishedService>> containers,
            DeadAndRenamedNodes nodes,
            Instant now) {
        FleetClaims claims = FleetClaims.of(offers, containers);
        return HostOwners.of(files, offers, claims, nodes, GoneNameLedger.EMPTY, ElectionOutcome.NONE, now);
    }

    /** Returns the hop choices as node1 sees them. */
    public static HopSelector choices(NodeOffers own, NodeOffers other, KnownHops known) {
        return new HopSelector(HERE, Map.of(HERE, own, OTHER, other), NODES, known);
    }
}
