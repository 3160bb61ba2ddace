package org.bolabaden.outrider.fleet.discovery.hops;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.routes.EntryPointScheme;
import org.bolabaden.outrider.config.registry.routes.HopConfig;
import org.bolabaden.outrider.config.registry.routes.HopRouterSettings;
import org.bolabaden.outrider.fleet.discovery.connectivity.NodeEntryPoint;
import org.bolabaden.outrider.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.support.names.ClaimedHost;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * The PROXY hop from this node to its own Traefik, on which a new client of a sticky container gets the node's cookie.
 * The WebSockets of a {@code one-at-a-time} container take it too, so that HAProxy can end them. It is proven like the
 * hop to another node. A busy copy's clients come back by it, or by headers. Pure.
 */
public record HaproxyToLocalTraefikHop(HopChoices hops) {

    /**
     * Returns this node's entry points that have such a route, and are known to take the PROXY protocol from this node.
     */
    public List<HopConfig.Target> targets() {
        return hops.targetsAmong(entryPointsOf(takesTurns().or(NodeRoute::sticky)));
    }

    /** Returns the schemes by which WebSockets can go through HAProxy and back. */
    public List<EntryPointScheme> proven() {
        return forWebSockets()
                .filter(hops::goesByProxy)
                .map(NodeEntryPoint::scheme)
                .toList();
    }

    /**
     * Returns this node's entry point as one more owner of a route, to be reached by the same kind of hop as the
     * others. It is empty unless the applications at all of them are then told the client's address.
     */
    public Optional<HopConfig.Target> besideOwners(HopRouterSettings router) {
        NodeEntryPoint own = new NodeEntryPoint(hops.self(), router.scheme());
        if (router.hopKind() != HopRouterSettings.HopKind.HEADERS) {
            return hops.targetsAmong(Stream.of(own)).stream().findFirst();
        }
        boolean trusted = Stream.concat(Stream.of(hops.self()), router.edges().keySet().stream())
                .allMatch(node -> trustsHeaders(new NodeEntryPoint(node, router.scheme())));
        return hops.edge(own)
                .filter(_ -> trusted)
                .flatMap(edge -> hops.address(own)
                        .map(address -> new HopConfig.Target(own.node(), own.scheme(), edge, address)));
    }

    /** Returns why this node is not set up to return held requests to that entry point with the client's address. */
    public Optional<String> whyNotFor(EntryPointScheme scheme) {
        NodeEntryPoint own = new NodeEntryPoint(hops.self(), scheme);
        if (hops.own().isEmpty() || hops.address(own).isEmpty()) {
            return Optional.of("Outrider does not know the address of this node's Traefik; see 'outrider discovered'");
        }
        return hops.wantsProxy(own) ? Optional.empty() : Optional.of(new HopUnavailableReasons(hops).whyNoProxy(own));
    }

    /**
     * Returns the listener that leads to these entry points of this node. {@link #whyNotFor} must have found nothing
     * against them.
     */
    public HopConfig.Listener listener(Endpoint bind, List<EntryPointScheme> schemes) {
        return new HopConfig.Listener(
                bind,
                hops.probes().key(),
                Optional.empty(),
                hops.nodes().ofAll(),
                List.of(),
                schemes.stream()
                        .map(scheme -> new NodeEntryPoint(hops.self(), scheme))
                        .map(own -> new HopConfig.Target(
                                own.node(),
                                own.scheme(),
                                hops.edge(own).orElseThrow(),
                                hops.address(own).orElseThrow()))
                        .toList(),
                List.of());
    }

    private boolean trustsHeaders(NodeEntryPoint entryPoint) {
        return trustsNodes(entryPoint)
                && trustsNodes(hops.entered(entryPoint))
                && hops.probeResult(entryPoint)
                        .filter(result -> result.atEntryPoint() && result.asNode())
                        .isPresent();
    }

    private boolean trustsNodes(NodeEntryPoint entryPoint) {
        return hops.settingsOf(entryPoint)
                .filter(settings -> hops.nodes().areAllIn(settings.trusted()))
                .isPresent();
    }

    /** Returns the entry points to test. */
    Stream<NodeEntryPoint> entryPoints() {
        return Stream.concat(
                        entryPointsOf(takesTurns().or(NodeRoute::sticky)),
                        ownEntryPoints(hasCopy()).filter(own -> hops.wantsProxy(own) || trustsNodes(own)))
                .distinct();
    }

    private Predicate<NodeRoute> hasCopy() {
        Set<String> elsewhere = hops.routesByNode().entrySet().stream()
                .filter(node -> !node.getKey().equals(hops.self()))
                .flatMap(node -> node.getValue().routes().stream())
                .map(NodeRoute::rule)
                .collect(Collectors.toSet());
        return route -> elsewhere.contains(route.rule());
    }

    Stream<NodeEntryPoint> forWebSockets() {
        return entryPointsOf(takesTurns());
    }

    /** The label of one copy counts for all. A node that is alone has no hop. */
    private Predicate<NodeRoute> takesTurns() {
        Set<ClaimedHost> hosts = hops.routesByNode().values().stream()
                .flatMap(routes -> routes.routes().stream())
                .filter(route -> route.copyPolicy().standsIn())
                .map(NodeRoute::host)
                .collect(Collectors.toSet());
        return route -> hops.routesByNode().size() > 1 && hosts.contains(route.host());
    }

    private Stream<NodeEntryPoint> entryPointsOf(Predicate<NodeRoute> filter) {
        return ownEntryPoints(filter).filter(hops::wantsProxy);
    }

    private Stream<NodeEntryPoint> ownEntryPoints(Predicate<NodeRoute> filter) {
        return hops.own().stream()
                .flatMap(routes -> routes.routes().stream())
                .filter(filter)
                .flatMap(route -> route.variants().keySet().stream())
                .distinct()
                .sorted()
                .map(scheme -> new NodeEntryPoint(hops.self(), scheme));
    }
}
