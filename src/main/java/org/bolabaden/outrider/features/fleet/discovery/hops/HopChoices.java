package org.bolabaden.outrider.features.fleet.discovery.hops;

import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.routes.HopConfig;
import org.bolabaden.outrider.core.config.routes.HopSecret;
import org.bolabaden.outrider.core.config.routes.HopSecrets;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.HopProbeResult;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.HopProbeSnapshot;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.NodeEntryPoint;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeAddresses;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.discovery.routes.PeerTraefikUrlValidator;
import org.bolabaden.outrider.features.fleet.discovery.routes.TraefikCapabilities;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostResolver;
import org.jspecify.annotations.Nullable;

/**
 * Decides which other nodes this node may forward requests to. A node has one hop, which follows from its settings:
 * the PROXY hop if it has a HAProxy, and else the hop by headers. Pure.
 *
 * @param routesByNode the routes of each node, without the peers whose edge is refused
 */
public record HopChoices(
        NodeName self, Map<NodeName, NodeRoutes> routesByNode, NodeAddresses nodes, HopProbeSnapshot probes) {
    public static HopChoices of(
            NodeSettings settings, Registry registry, Map<NodeName, NodeRoutes> nodeRoutes, HopProbeSnapshot probes) {
        NodeName self = registry.nameOf(settings.node());
        Map<NodeName, NodeRoutes> routesByNode =
                new TreeMap<>(new PeerTraefikUrlValidator(settings, registry, probes.resolved()).accepted(nodeRoutes));
        if (redirects(routesByNode.get(self))) {
            routesByNode.replaceAll((_, one) -> one.withoutRedirects());
        }
        return new HopChoices(self, routesByNode, NodeAddresses.of(settings, registry, probes.resolved()), probes);
    }

    /** Returns these choices without the routes of named hosts, of which they are independent for any one route. */
    public HopChoices withoutNamedHosts() {
        Map<NodeName, NodeRoutes> left = new TreeMap<>(routesByNode);
        left.replaceAll((_, routes) -> routes.withoutRoutes()
                .withRoutes(routes.routes().stream()
                        .filter(route -> route.host().isPattern())
                        .toList()));
        return new HopChoices(self, left, nodes, probes);
    }

    private static boolean redirects(@Nullable NodeRoutes routes) {
        return routes != null && routes.entryPoints().redirects();
    }

    public Optional<NodeRoutes> own() {
        return Optional.ofNullable(routesByNode.get(self));
    }

    public Optional<HopSecret> ownSecret() {
        return own().flatMap(NodeRoutes::secret);
    }

    public HopSecrets secrets() {
        List<HopSecret> all = routesByNode.values().stream()
                .flatMap(one -> one.secret().stream())
                .toList();
        Map<NodeName, HopSecret> byNode = new HashMap<>();
        routesByNode.forEach((node, routes) -> routes.secret().ifPresent(secret -> byNode.put(node, secret)));
        return new HopSecrets(
                ownSecret(), ownSecret().isPresent() && all.size() == routesByNode.size() ? all : List.of(), byNode);
    }

    /** Whether this node is set up for the PROXY hop, and so takes no other. */
    public boolean hasHaproxy() {
        return own().flatMap(NodeRoutes::capabilities)
                .filter(TraefikCapabilities::carries)
                .isPresent();
    }

    /** Whether this node's Traefik is seen to reach its HAProxy now. Only then may a local copy's clients take that way. */
    public boolean haproxyAnswers() {
        return !probes.faults().keySet().containsAll(probes.through());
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
        boolean redirects = redirects(routesByNode.get(self))
                && routesByNode.keySet().stream().noneMatch(node -> hasRoutes(node, EntryPointScheme.HTTP));
        return routesByNode.keySet().stream()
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
        return routesOf(entryPoint).edge(entryPoint.scheme());
    }

    /**
     * Returns the node through which this node reaches that one; empty if it has a direct link or knows no other way.
     */
    public Optional<NodeName> detour(NodeName node) {
        return own().map(nodeRoutes -> nodeRoutes.links().detours().get(node)).filter(routesByNode::containsKey);
    }

    /**
     * Returns the entry point to which this node connects in order to reach another node's entry point
     * {@code entryPoint}. That is {@code entryPoint} itself, unless a third node relays the requests. The returned
     * one is tested.
     */
    NodeEntryPoint entered(NodeEntryPoint entryPoint) {
        return detour(entryPoint.node())
                .map(via -> new NodeEntryPoint(via, entryPoint.scheme()))
                .orElse(entryPoint);
    }

    /** Returns the name of this node's entry point for that scheme; empty text if it has none. */
    String ownEntryPoint(EntryPointScheme scheme) {
        return own().flatMap(nodeRoutes -> nodeRoutes.entryPoints().of(scheme)).orElse("");
    }

    public TraefikCapabilities.OfEntryPoint ownSettings(EntryPointScheme scheme) {
        return own().flatMap(nodeRoutes -> nodeRoutes.capabilitiesAt(scheme))
                .orElse(TraefikCapabilities.OfEntryPoint.UNKNOWN);
    }

    TraefikCapabilities.OfEntryPoint settingsOf(NodeEntryPoint entryPoint) {
        return routesOf(entryPoint)
                .capabilitiesAt(entryPoint.scheme())
                .orElse(TraefikCapabilities.OfEntryPoint.UNKNOWN);
    }

    boolean hasRoutes(NodeName node, EntryPointScheme scheme) {
        return Stream.ofNullable(routesByNode.get(node))
                .flatMap(nodeRoutes -> nodeRoutes.routes().stream())
                .anyMatch(route -> route.variant(scheme).isPresent());
    }

    /** Returns true if the hop to each entry point that can be tested was, and HAProxy has those that it needs. */
    public boolean areTested() {
        return entryPoints()
                .filter(this::isProvable)
                .allMatch(entryPoint -> probeResult(entryPoint).isPresent()
                        && takesProxy(entryPoint) == probes.through().contains(entryPoint));
    }

    boolean isProvable(NodeEntryPoint entryPoint) {
        return routesOf(entryPoint)
                .capabilities()
                .filter(TraefikCapabilities::provable)
                .isPresent();
    }

    /**
     * Returns why this node must not forward requests to that entry point, with the remedy; empty if it may. It still may
     * while its HAProxy is down, so that a restart changes no router.
     */
    public Optional<String> whyNot(NodeEntryPoint entryPoint) {
        return new HopUnavailableReasons(this).of(entryPoint);
    }

    /** Returns the state of the hop to that entry point of another node. */
    public HopToPeerEntryPoint to(NodeEntryPoint entryPoint) {
        Optional<String> fault =
                whyNot(entryPoint).or(() -> Optional.ofNullable(probes.faults().get(entryPoint)));
        HopToPeerEntryPoint.Kind kind =
                hasHaproxy() ? HopToPeerEntryPoint.Kind.PROXY : HopToPeerEntryPoint.Kind.HEADERS;
        return new HopToPeerEntryPoint(
                entryPoint.node(),
                entryPoint.scheme(),
                fault.isPresent() ? HopToPeerEntryPoint.Kind.NONE : kind,
                fault.orElse(""),
                detour(entryPoint.node()));
    }

    /** The entry points that take the PROXY protocol from this node, for HAProxy's file. */
    public List<HopConfig.Target> targets() {
        return targetsAmong(entryPoints());
    }

    List<HopConfig.Target> targetsAmong(Stream<NodeEntryPoint> entryPoints) {
        return entryPoints.filter(this::takesProxy).map(this::target).toList();
    }

    HopConfig.Target target(NodeEntryPoint entryPoint) {
        return new HopConfig.Target(
                entryPoint.node(),
                entryPoint.scheme(),
                edge(entryPoint).orElseThrow(),
                address(entered(entryPoint)).orElseThrow());
    }

    boolean takesProxy(NodeEntryPoint entryPoint) {
        return wantsProxy(entryPoint)
                && probeResult(entryPoint).filter(HopProbeResult::carries).isPresent();
    }

    /** Whether both nodes are set up for the PROXY hop. */
    boolean wantsProxy(NodeEntryPoint entryPoint) {
        return areSetUpForProxy(entered(entryPoint));
    }

    boolean areSetUpForProxy(NodeEntryPoint entryPoint) {
        return hasHaproxy()
                && !probes.key().isEmpty()
                && !settingsOf(entryPoint).proxyTrusted().isEmpty();
    }

    /**
     * Returns the result of the test connections to that entry point; empty if it was not tested at its present
     * address.
     */
    Optional<HopProbeResult> probeResult(NodeEntryPoint entryPoint) {
        NodeEntryPoint first = entered(entryPoint);
        return Optional.ofNullable(probes.results().get(first))
                .filter(result -> address(first).equals(Optional.of(result.address())));
    }

    Optional<Endpoint> address(NodeEntryPoint entryPoint) {
        return ownEdge(entryPoint).map(Endpoint::of).flatMap(this::resolved);
    }

    Optional<Endpoint> resolved(Endpoint named) {
        return NodeAddresses.addresses(Stream.of(named.host()), probes.resolved()).stream()
                .findFirst()
                .map(address -> new Endpoint(HostResolver.text(address), named.port()));
    }

    NodeRoutes routesOf(NodeEntryPoint entryPoint) {
        return Objects.requireNonNull(routesByNode.get(entryPoint.node()));
    }
}
