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
        // A host for which this node keeps a router at home, such as its dashboard's, is each node's own.
        if (host.homeOf(self).stream().anyMatch(router -> !host.widePriorities().contains(router.priority()))) {
            return Stream.empty();
        }
        return host.home().entrySet().stream()
                .filter(one -> !one.getKey().equals(self) && !getsAllRequests(one.getKey()))
                .flatMap(one -> one.getValue().stream())
                .filter(router -> !router.rule().isEmpty()
                        && router.priority() > RouterPriorities.LAST + 1
                        && !isHere(router.rule()))
                .flatMap(router -> router.schemes().stream().sorted().map(scheme -> closed(router, scheme)));
    }

    /** Whether that node alone offers routes for the host, and one of them is for all of it: then it judges every request itself. */
    private boolean getsAllRequests(NodeName node) {
        return host.routes().keySet().equals(Set.of(node))
                && host.routesOf(node).stream().anyMatch(OfferedRoute::whole);
    }

    /** Whether a route or a router of this node has that very rule. */
    private boolean isHere(String rule) {
        return host.allRoutes().anyMatch(route -> route.rule().equals(rule))
                || host.homeOf(self).stream().anyMatch(router -> router.rule().equals(rule));
    }

    private Forwarding.Closed closed(NodeOffers.HomeRouter router, EdgeScheme scheme) {
        int priority = RouterPriorities.of(self, scheme, host).standingIn(router.rule(), router.priority());
        return new Forwarding.Closed(name, router.rule(), scheme, priority);
    }
}
