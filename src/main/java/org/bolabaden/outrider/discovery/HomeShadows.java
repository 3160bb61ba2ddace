package org.bolabaden.outrider.discovery;

import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.registry.EdgeScheme;
import org.bolabaden.outrider.registry.Forwarding;
import org.bolabaden.outrider.registry.NodeName;

/**
 * Finds the requests that this node must refuse because a router takes them that stays at home on another node. On one host that router
 * would get them, perhaps to refuse them. Here they would fall to a lower router, such as the open one for the rest of the host. Pure.
 */
record HomeShadows(NodeName self, String name, HostOffers host) {

    Stream<Forwarding.Closed> closed() {
        // A host that no node offers and that this node keeps at home too, such as its dashboard's, is each node's own.
        if (host.routes().isEmpty()
                && host.homeOf(self).stream()
                        .anyMatch(router -> !host.widePriorities().contains(router.priority()))) {
            return Stream.empty();
        }
        return Stream.of(EdgeScheme.values()).flatMap(this::closed);
    }

    private Stream<Forwarding.Closed> closed(EdgeScheme scheme) {
        return host.home().entrySet().stream()
                .filter(one -> !one.getKey().equals(self) && !getsAllRequests(one.getKey(), scheme))
                .flatMap(one -> one.getValue().stream())
                .filter(router -> !router.rule().isEmpty() && router.priority() > RouterPriorities.LAST + 1)
                .filter(router -> router.schemes().contains(scheme) && !isCovered(router, scheme))
                .map(router -> closed(router, scheme));
    }

    /** Whether that node alone offers routes for the host, and one of them is for all of it: then it judges every request itself. */
    private boolean getsAllRequests(NodeName node, EdgeScheme scheme) {
        return host.routes().keySet().equals(Set.of(node))
                && host.routesOf(node).stream()
                        .anyMatch(route -> route.whole() && route.leg(scheme).isPresent());
    }

    /** Whether an offered route, or a router of this node, takes the same requests with no lower priority. */
    private boolean isCovered(NodeOffers.HomeRouter shadow, EdgeScheme scheme) {
        return host.allRoutes()
                        .filter(route -> route.rule().equals(shadow.rule()))
                        .anyMatch(route -> route.leg(scheme)
                                .filter(leg -> leg.priority() >= shadow.priority())
                                .isPresent())
                || host.homeOf(self).stream()
                        .anyMatch(router -> router.rule().equals(shadow.rule())
                                && router.schemes().contains(scheme));
    }

    private Forwarding.Closed closed(NodeOffers.HomeRouter router, EdgeScheme scheme) {
        int priority = RouterPriorities.of(self, scheme, host).standingIn(router.priority());
        return new Forwarding.Closed(name, router.rule(), scheme, priority);
    }
}
