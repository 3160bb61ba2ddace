package org.bolabaden.outrider.features.fleet.discovery.services;

import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.routes.HopConfig;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughName;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.support.names.ClaimedHost;

/**
 * The hosts whose connections belong to a TCP router at this node's entry point for clients. Traefik prefers any HTTPS
 * router that names a host to every TCP router, so Outrider must write no such router for them. Pure.
 */
public record TcpRouterHosts(Set<String> hosts) {

    static TcpRouterHosts of(
            NodeName self, Map<NodeName, NodeRoutes> routesByNode, Map<ClaimedHost, FleetRoutersForHostName> http) {
        Set<String> hosts = new HashSet<>();
        routesByNode.forEach((node, nodeRoutes) -> nodeRoutes.passthrough().claims().stream()
                .filter(route -> route.name().port() == PassthroughName.CLIENTS)
                .filter(route -> node.equals(self)
                        ? route.kind() == PassthroughRoute.Kind.TCP
                        : route.state() != PassthroughRoute.State.OWN
                                && Optional.ofNullable(http.get(
                                                new ClaimedHost(route.name().host())))
                                        .filter(host -> outranks(host, route, self))
                                        .isEmpty())
                .forEach(route -> hosts.add(route.name().host())));
        return new TcpRouterHosts(hosts);
    }

    /**
     * Returns true if a node has an HTTPS router for the host that Traefik prefers to a TCP router. The host's TLS
     * connections are then not passed through to the node that claims them.
     */
    private static boolean outranks(FleetRoutersForHostName host, PassthroughRoute route, NodeName self) {
        boolean ofAnyNode = route.kind() == PassthroughRoute.Kind.TCP;
        return (ofAnyNode ? host.allLocalOnly() : host.localOnlyOf(self).stream()).anyMatch(TcpRouterHosts::servesHttps)
                || (ofAnyNode ? host.allRoutes() : host.routesOf(self).stream()).anyMatch(TcpRouterHosts::servesHttps);
    }

    public static boolean servesHttps(NodeRoutes.UnsharedRouter router) {
        return router.schemes().contains(EntryPointScheme.HTTPS);
    }

    public static boolean servesHttps(NodeRoute route) {
        return route.gone().isEmpty() && route.variant(EntryPointScheme.HTTPS).isPresent();
    }

    boolean take(ClaimedHost host, EntryPointScheme scheme) {
        return scheme == EntryPointScheme.HTTPS && hosts.contains(host.text());
    }

    /**
     * Returns the routes of other nodes that this node does not serve over HTTPS because a TCP router has their host.
     */
    Stream<RefusedPeerRoute> unserved(NodeName self, FleetWideRoute sharedRoute) {
        NodeRoute route = sharedRoute.route();
        return sharedRoute.owners().keySet().stream()
                .filter(node -> !node.equals(self)
                        && servesHttps(route)
                        && hosts.contains(route.host().text()))
                .limit(1)
                .map(node -> new RefusedPeerRoute(
                        new HopConfig.Closed(route.host(), route.rule(), EntryPointScheme.HTTPS, 0),
                        node,
                        "a TCP router of this node has the same host name, and takes precedence",
                        false));
    }
}
