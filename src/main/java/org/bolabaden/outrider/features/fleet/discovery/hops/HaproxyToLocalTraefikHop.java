package org.bolabaden.outrider.features.fleet.discovery.hops;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.routes.HopConfig;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.NodeEntryPoint;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.support.names.ClaimedHost;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * The PROXY hop from this node to its own Traefik, on which a new client of a sticky container gets the node's cookie.
 * The WebSockets of a {@code one-at-a-time} container take it too, so that HAProxy can end them. It is proven like the
 * hop to another node. A busy copy's clients come back by it, or by headers on a node without HAProxy. Pure.
 */
public record HaproxyToLocalTraefikHop(HopChoices hops) {

    /**
     * Returns this node's entry points that have such a route, and are known to take the PROXY protocol from this node.
     */
    public List<HopConfig.Target> targets() {
        return hops.targetsAmong(returning());
    }

    /** Returns the schemes by which a local copy's clients can go through HAProxy and back now. */
    public List<EntryPointScheme> proven() {
        return returning()
                .filter(own -> hops.whyNot(own).isEmpty() && hops.haproxyAnswers())
                .map(NodeEntryPoint::scheme)
                .toList();
    }

    /** Returns this node's entry point as one more owner of a route; empty if the hop does not lead back to it now. */
    public Optional<HopConfig.Target> besideOwners(EntryPointScheme scheme) {
        NodeEntryPoint own = new NodeEntryPoint(hops.self(), scheme);
        boolean works = hops.hasHaproxy()
                ? hops.takesProxy(own) && hops.haproxyAnswers()
                : hops.whyNot(own).isEmpty();
        return works ? Optional.of(hops.target(own)) : Optional.empty();
    }

    /** Returns why this node is not set up to return held requests to that entry point with the client's address. */
    public Optional<String> whyNotFor(EntryPointScheme scheme) {
        NodeEntryPoint own = new NodeEntryPoint(hops.self(), scheme);
        if (hops.own().isEmpty() || hops.address(own).isEmpty()) {
            return Optional.of("Outrider does not know the address of this node's Traefik; see 'outrider discovered'");
        }
        return new HopUnavailableReasons(hops).ofSettings(own);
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
                        .map(scheme -> hops.target(new NodeEntryPoint(hops.self(), scheme)))
                        .toList(),
                List.of());
    }

    /** Returns the entry points to test. */
    Stream<NodeEntryPoint> entryPoints() {
        return ownEntryPoints(takesTurns().or(NodeRoute::sticky).or(hasCopy()));
    }

    private Predicate<NodeRoute> hasCopy() {
        Set<String> elsewhere = hops.routesByNode().entrySet().stream()
                .filter(node -> !node.getKey().equals(hops.self()))
                .flatMap(node -> node.getValue().routes().stream())
                .map(NodeRoute::rule)
                .collect(Collectors.toSet());
        return route -> elsewhere.contains(route.rule());
    }

    /** Returns the entry points of the sticky and the {@code one-at-a-time} containers. */
    Stream<NodeEntryPoint> returning() {
        return ownEntryPoints(takesTurns().or(NodeRoute::sticky));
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

    private Stream<NodeEntryPoint> ownEntryPoints(Predicate<NodeRoute> filter) {
        return hops.own().stream()
                .flatMap(routes -> routes.routes().stream())
                .filter(filter)
                .flatMap(route -> route.variants().keySet().stream())
                .distinct()
                .sorted()
                .map(scheme -> new NodeEntryPoint(hops.self(), scheme))
                .filter(own -> hops.edge(own).isPresent());
    }
}
