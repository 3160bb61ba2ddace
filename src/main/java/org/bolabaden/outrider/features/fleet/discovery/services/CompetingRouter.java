package org.bolabaden.outrider.features.fleet.discovery.services;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;

/**
 * One of the routers, on any node, that may take requests for a host.
 *
 * @param rule its rule, restricted to that host; empty if that is not known
 * @param priority as its own node has it
 */
public record CompetingRouter(String rule, int priority, Kind kind) {

    /** What represents a router, which may be another node's, in this node's Traefik. */
    public enum Kind {
        /** A router from a local container's labels that is shared with the other nodes. */
        LABEL,
        /** A router of this node that is not shared. */
        HOME,
        /** A router that Outrider writes in place of another node's router, to forward or refuse its requests. */
        STAND_IN,
        /** A router of this node that takes hosts which it does not name. */
        WIDE,
        /**
         * Nothing in this node's Traefik stands for the router. It was removed lately and may come back, or its
         * requests reach its node anyway.
         */
        NONE
    }

    /** Returns all routers for one host at one entry point, as this node sees them. */
    static List<CompetingRouter> of(NodeName self, EntryPointScheme scheme, FleetRoutersForHostName host) {
        List<NodeRoutes.UnsharedRouter> refused =
                new PeerOnlyRouterDenyRules(self, host).refused(scheme).toList();
        Stream<CompetingRouter> routes = host.routes().entrySet().stream()
                .flatMap(node -> node.getValue().stream()
                        .flatMap(route -> route.variant(scheme).stream()
                                .map(router -> new CompetingRouter(
                                        route.rule(),
                                        router.priority(),
                                        kind(route, node.getKey().equals(self))))));
        return Stream.of(
                        routes,
                        of(host.localOnlyOf(self).stream(), scheme, Kind.HOME),
                        of(host.wildcards().stream(), scheme, Kind.WIDE),
                        of(refused.stream(), scheme, Kind.STAND_IN),
                        of(host.allLocalOnly(), scheme, Kind.NONE))
                .flatMap(Function.identity())
                .toList();
    }

    private static Kind kind(NodeRoute route, boolean here) {
        return route.gone().isPresent() ? Kind.NONE : here ? Kind.LABEL : Kind.STAND_IN;
    }

    private static Stream<CompetingRouter> of(
            Stream<NodeRoutes.UnsharedRouter> routers, EntryPointScheme scheme, Kind kind) {
        return routers.filter(router -> router.schemes().contains(scheme))
                .map(router -> new CompetingRouter(router.rule(), router.priority(), kind));
    }

    /** Returns true if this node's Traefik has this router, or one that Outrider writes in its place. */
    boolean takesRequests() {
        return kind != Kind.NONE;
    }
}
