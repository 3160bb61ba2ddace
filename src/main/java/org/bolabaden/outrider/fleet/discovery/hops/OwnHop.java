package org.bolabaden.outrider.fleet.discovery.hops;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.EdgeScheme;
import org.bolabaden.outrider.config.registry.Forwarding;
import org.bolabaden.outrider.fleet.discovery.links.NodeEntryPoint;
import org.bolabaden.outrider.fleet.discovery.offers.OfferedRoute;
import org.bolabaden.outrider.support.names.ClaimedHost;

/**
 * The PROXY hop from this node to its own Traefik, on which a new visitor of a sticky container gets the node's cookie. The
 * WebSockets of a {@code one-at-a-time} container take it too, so that HAProxy can end them. It is proven like the hop to another node. Pure.
 */
public record OwnHop(HopChoices hops) {

    /** Returns this node's entry points that have such a route, and are known to take the PROXY protocol from this node. */
    public List<Forwarding.Target> targets() {
        return hops.targetsAmong(entryPoints());
    }

    /** Returns the schemes by which WebSockets can go through HAProxy and back. */
    public List<EdgeScheme> proven() {
        return forWebSockets()
                .filter(hops::goesByProxy)
                .map(NodeEntryPoint::scheme)
                .toList();
    }

    /** Returns the entry points to test. */
    Stream<NodeEntryPoint> entryPoints() {
        return entryPointsOf(takesTurns().or(OfferedRoute::sticky));
    }

    Stream<NodeEntryPoint> forWebSockets() {
        return entryPointsOf(takesTurns());
    }

    /** The label of one copy counts for all. A node that is alone has no hop. */
    private Predicate<OfferedRoute> takesTurns() {
        Set<ClaimedHost> hosts = hops.offers().values().stream()
                .flatMap(offers -> offers.routes().stream())
                .filter(route -> route.copies().standsIn())
                .map(OfferedRoute::host)
                .collect(Collectors.toSet());
        return route -> hops.offers().size() > 1 && hosts.contains(route.host());
    }

    private Stream<NodeEntryPoint> entryPointsOf(Predicate<OfferedRoute> wanted) {
        return hops.own().stream()
                .flatMap(offers -> offers.routes().stream())
                .filter(wanted)
                .flatMap(route -> route.variants().keySet().stream())
                .distinct()
                .sorted()
                .map(scheme -> new NodeEntryPoint(hops.self(), scheme))
                .filter(hops::wantsProxy);
    }
}
