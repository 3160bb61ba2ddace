package org.bolabaden.outrider.fleet.discovery.hops;

import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.config.registry.routes.EntryPointScheme;
import org.bolabaden.outrider.config.registry.routes.HopConfig;
import org.bolabaden.outrider.config.registry.routes.HopSecret;
import org.bolabaden.outrider.config.registry.routes.HopSecrets;
import org.bolabaden.outrider.config.registry.settings.NodeSettings;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.discovery.connectivity.HopProbeResult;
import org.bolabaden.outrider.fleet.discovery.connectivity.HopProbeSnapshot;
import org.bolabaden.outrider.fleet.discovery.connectivity.NodeEntryPoint;
import org.bolabaden.outrider.fleet.discovery.routes.NodeAddresses;
import org.bolabaden.outrider.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.fleet.discovery.routes.PeerTraefikUrlValidator;
import org.bolabaden.outrider.fleet.discovery.routes.TraefikCapabilities;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostResolver;
import org.jspecify.annotations.Nullable;

/**
 * Decides by which hop this node may reach each other node. Pure.
 *
 * @param offers the routes of each node, without the peers whose edge is refused
 */
public record HopChoices(NodeName self, Map<NodeName, NodeRoutes> offers, NodeAddresses nodes, HopProbeSnapshot known) {
    public static HopChoices of(
            NodeSettings settings, Registry registry, Map<NodeName, NodeRoutes> nodeOffers, HopProbeSnapshot known) {
        NodeName self = registry.nameOf(settings.node());
        Map<NodeName, NodeRoutes> offers =
                new TreeMap<>(new PeerTraefikUrlValidator(settings, registry, known.resolved()).accepted(nodeOffers));
        if (redirects(offers.get(self))) {
            offers.replaceAll((_, one) -> one.withoutRedirects());
        }
        return new HopChoices(self, offers, NodeAddresses.of(settings, registry, known.resolved()), known);
    }

    /** Returns the choices by other results of the hop tests. */
    public HopChoices with(HopProbeSnapshot other) {
        return new HopChoices(self, offers, nodes, other);
    }

    /** Returns these choices without the routes of named hosts, of which they are independent for any one route. */
    public HopChoices withoutNamedHosts() {
        Map<NodeName, NodeRoutes> left = new TreeMap<>(offers);
        left.replaceAll((_, routes) -> routes.withoutRoutes()
                .withRoutes(routes.routes().stream()
                        .filter(route -> route.host().isPattern())
                        .toList()));
        return new HopChoices(self, left, nodes, known);
    }

    private static boolean redirects(@Nullable NodeRoutes routes) {
        return routes != null && routes.entryPoints().redirects();
    }

    public Optional<NodeRoutes> own() {
        return Optional.ofNullable(offers.get(self));
    }

    public Optional<HopSecret> ownMark() {
        return own().flatMap(NodeRoutes::mark);
    }

    public HopSecrets marks() {
        List<HopSecret> all =
                offers.values().stream().flatMap(one -> one.mark().stream()).toList();
        Map<NodeName, HopSecret> byNode = new HashMap<>();
        offers.forEach((node, routes) -> routes.mark().ifPresent(mark -> byNode.put(node, mark)));
        return new HopSecrets(
                ownMark(), ownMark().isPresent() && all.size() == offers.size() ? all : List.of(), byNode);
    }

    /** Whether this node is set up to pass requests on by the PROXY hop. */
    public boolean carries() {
        return own().flatMap(NodeRoutes::facts)
                        .filter(TraefikCapabilities::carries)
                        .isPresent()
                && !known.key().isEmpty();
    }

    /** The names of this node's entry points for clients. */
    public List<String> ownEntryPoints() {
        return Stream.of(EntryPointScheme.values())
                .map(this::ownEntryPoint)
                .filter(name -> !name.isEmpty())
                .toList();
    }

    /**
     * Returns the entry points of the other nodes. The plain ones are left out while this node redirects plain
     * requests itself, and no node has a router for them.
     */
    public Stream<NodeEntryPoint> entryPoints() {
        boolean redirects = redirects(offers.get(self))
                && offers.keySet().stream().noneMatch(node -> hasRoutes(node, EntryPointScheme.HTTP));
        return offers.keySet().stream()
                .filter(node -> !node.equals(self))
                .flatMap(node -> Stream.of(EntryPointScheme.values()).map(scheme -> new NodeEntryPoint(node, scheme)))
                .filter(entryPoint ->
                        edge(entryPoint).isPresent() && !(redirects && entryPoint.scheme() == EntryPointScheme.HTTP));
    }

    /**
     * Returns the URL to which this node sends requests for another node's entry point. If the requests take a detour
     * through a third node, this is the third node's URL.
     */
    public Optional<URI> edge(NodeEntryPoint entryPoint) {
        return ownEdge(entryPoint).flatMap(any -> ownEdge(entered(entryPoint)));
    }

    private Optional<URI> ownEdge(NodeEntryPoint entryPoint) {
        return offersOf(entryPoint).edge(entryPoint.scheme());
    }

    /**
     * Returns the node through which this node reaches that one; empty if it has a direct link or knows no other way.
     */
    public Optional<NodeName> detour(NodeName node) {
        return own().map(nodeOffers -> nodeOffers.links().detours().get(node)).filter(offers::containsKey);
    }

    /**
     * Returns the entry point to which this node connects in order to reach another node's entry point
     * {@code entryPoint}. That is {@code entryPoint} itself, unless a third node relays the requests. The kind of hop
     * is chosen for the returned one.
     */
    NodeEntryPoint entered(NodeEntryPoint entryPoint) {
        return detour(entryPoint.node())
                .map(via -> new NodeEntryPoint(via, entryPoint.scheme()))
                .orElse(entryPoint);
    }

    /** Returns the name of this node's entry point for that scheme; empty text if it has none. */
    String ownEntryPoint(EntryPointScheme scheme) {
        return own().flatMap(nodeOffers -> nodeOffers.entryPoints().of(scheme)).orElse("");
    }

    public TraefikCapabilities.OfEntryPoint ownSettings(EntryPointScheme scheme) {
        return own().flatMap(nodeOffers -> nodeOffers.factsAt(scheme)).orElse(TraefikCapabilities.OfEntryPoint.UNKNOWN);
    }

    Optional<TraefikCapabilities.OfEntryPoint> settingsOf(NodeEntryPoint entryPoint) {
        return offersOf(entryPoint).factsAt(entryPoint.scheme());
    }

    boolean hasRoutes(NodeName node, EntryPointScheme scheme) {
        return Stream.ofNullable(offers.get(node))
                .flatMap(nodeOffers -> nodeOffers.routes().stream())
                .anyMatch(route -> route.variant(scheme).isPresent());
    }

    /**
     * Returns true if the hop to each entry point of the nodes was tested, and has passed all tests if it is a PROXY
     * hop.
     */
    public boolean areTested() {
        return entryPoints()
                .allMatch(entryPoint -> offersOf(entryPoint)
                                .facts()
                                .filter(TraefikCapabilities::provable)
                                .isEmpty()
                        || (proof(entryPoint).isPresent() && takesProxy(entryPoint) == goesByProxy(entryPoint)));
    }

    public boolean goesByProxy(NodeEntryPoint entryPoint) {
        return known.through().contains(entryPoint) && takesProxy(entryPoint);
    }

    /** Returns the hop that this node uses to that entry point of another node. */
    public HopToPeerEntryPoint to(NodeEntryPoint entryPoint) {
        return goesByProxy(entryPoint)
                ? new HopToPeerEntryPoint(
                        entryPoint.node(),
                        entryPoint.scheme(),
                        HopToPeerEntryPoint.Kind.PROXY,
                        "",
                        false,
                        detour(entryPoint.node()))
                : new HopToPeerEntryPoint(
                        entryPoint.node(),
                        entryPoint.scheme(),
                        HopToPeerEntryPoint.Kind.HEADERS,
                        new HopUnavailableReasons(this).whyNoProxy(entered(entryPoint)),
                        isBroken(entryPoint),
                        detour(entryPoint.node()));
    }

    private boolean isBroken(NodeEntryPoint entryPoint) {
        return takesProxy(entryPoint)
                ? known.faults().containsKey(entryPoint)
                : wantsProxy(entryPoint)
                        && masquerades(entryPoint)
                        && hasRoutes(entryPoint.node(), entryPoint.scheme());
    }

    boolean masquerades(NodeEntryPoint entryPoint) {
        return proof(entryPoint)
                .filter(proof -> proof.atEntryPoint() && !proof.asNode())
                .isPresent();
    }

    /** The entry points that take the PROXY protocol from this node, for HAProxy's file. */
    public List<HopConfig.Target> targets() {
        return targetsAmong(entryPoints());
    }

    List<HopConfig.Target> targetsAmong(Stream<NodeEntryPoint> entryPoints) {
        return entryPoints
                .filter(this::takesProxy)
                .map(entryPoint -> new HopConfig.Target(
                        entryPoint.node(),
                        entryPoint.scheme(),
                        edge(entryPoint).orElseThrow(),
                        proof(entryPoint).orElseThrow().address()))
                .toList();
    }

    boolean takesProxy(NodeEntryPoint entryPoint) {
        return wantsProxy(entryPoint)
                && proof(entryPoint).filter(HopProbeResult::carries).isPresent();
    }

    /** Whether both nodes are set up for the PROXY hop. */
    boolean wantsProxy(NodeEntryPoint entryPoint) {
        return areSetUpForProxy(entered(entryPoint));
    }

    boolean areSetUpForProxy(NodeEntryPoint entryPoint) {
        return carries()
                && offersOf(entryPoint)
                        .factsAt(entryPoint.scheme())
                        .filter(there -> !there.proxyTrusted().isEmpty())
                        .isPresent();
    }

    /**
     * Returns the result of the test connections to that entry point; empty if it was not tested at its present
     * address.
     */
    Optional<HopProbeResult> proof(NodeEntryPoint entryPoint) {
        NodeEntryPoint first = entered(entryPoint);
        return Optional.ofNullable(known.results().get(first))
                .filter(proof -> address(first).equals(Optional.of(proof.address())));
    }

    Optional<Endpoint> address(NodeEntryPoint entryPoint) {
        return ownEdge(entryPoint).map(Endpoint::of).flatMap(this::resolved);
    }

    Optional<Endpoint> resolved(Endpoint named) {
        return NodeAddresses.addresses(Stream.of(named.host()), known.resolved()).stream()
                .findFirst()
                .map(address -> new Endpoint(HostResolver.text(address), named.port()));
    }

    NodeRoutes offersOf(NodeEntryPoint entryPoint) {
        return Objects.requireNonNull(offers.get(entryPoint.node()));
    }
}
