package org.bolabaden.outrider.fleet.discovery.hops;

import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.Forwarding;
import org.bolabaden.outrider.fleet.discovery.links.NodeEntryPoint;
import org.bolabaden.outrider.fleet.discovery.offers.OfferedRoute;

/**
 * The PROXY hop from this node to its own Traefik, on which a new visitor of a sticky container gets the node's cookie. It is
 * proven like the hop to another node. Pure.
 */
public record OwnHop(HopChoices hops) {

    /** Returns this node's entry points that have a sticky route, and are known to take the PROXY protocol from this node. */
    public List<Forwarding.Target> targets() {
        return hops.targetsAmong(entryPoints());
    }

    /** Returns the entry points to test. */
    Stream<NodeEntryPoint> entryPoints() {
        return hops.own().stream()
                .flatMap(offers -> offers.routes().stream())
                .filter(OfferedRoute::sticky)
                .flatMap(route -> route.variants().keySet().stream())
                .distinct()
                .sorted()
                .map(scheme -> new NodeEntryPoint(hops.self(), scheme))
                .filter(hops::wantsProxy);
    }
}
