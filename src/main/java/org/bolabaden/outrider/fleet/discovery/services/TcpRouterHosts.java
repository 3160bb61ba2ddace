package org.bolabaden.outrider.fleet.discovery.services;

import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.routes.EntryPointScheme;
import org.bolabaden.outrider.config.registry.routes.NodeForwardingConfig;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.discovery.advertised.AdvertisedRoute;
import org.bolabaden.outrider.fleet.discovery.advertised.NodeRouteAdvertisement;
import org.bolabaden.outrider.fleet.discovery.passthrough.AdvertisedSniRoute;
import org.bolabaden.outrider.fleet.discovery.passthrough.SniName;
import org.bolabaden.outrider.support.names.HostNameOrWildcard;

/**
 * The hosts whose connections belong to a TCP router at this node's entry point for visitors. Traefik prefers any HTTPS router that names a
 * host to every TCP router, so Outrider must write no such router for them. Pure.
 */
public record TcpRouterHosts(Set<String> hosts) {

    static TcpRouterHosts of(
            NodeName self,
            Map<NodeName, NodeRouteAdvertisement> offers,
            Map<HostNameOrWildcard, FleetRoutersForHostName> http) {
        Set<String> hosts = new HashSet<>();
        offers.forEach((node, nodeOffers) -> nodeOffers.passed().claims().stream()
                .filter(claim -> claim.name().port() == SniName.VISITORS)
                .filter(claim -> node.equals(self)
                        ? claim.kind() == AdvertisedSniRoute.Kind.TCP
                        : claim.standing() != AdvertisedSniRoute.Standing.OWN
                                && Optional.ofNullable(http.get(new HostNameOrWildcard(
                                                claim.name().host())))
                                        .filter(host -> outranks(host, claim, self))
                                        .isEmpty())
                .forEach(claim -> hosts.add(claim.name().host())));
        return new TcpRouterHosts(hosts);
    }

    /**
     * Returns true if a node has an HTTPS router for the host that Traefik prefers to a TCP router. The host's TLS
     * connections are then not passed through to the node that claims them.
     */
    private static boolean outranks(FleetRoutersForHostName host, AdvertisedSniRoute claim, NodeName self) {
        boolean ofAnyNode = claim.kind() == AdvertisedSniRoute.Kind.TCP;
        return (ofAnyNode ? host.allHome() : host.homeOf(self).stream()).anyMatch(TcpRouterHosts::servesHttps)
                || (ofAnyNode ? host.allRoutes() : host.routesOf(self).stream()).anyMatch(TcpRouterHosts::servesHttps);
    }

    public static boolean servesHttps(NodeRouteAdvertisement.HomeRouter router) {
        return router.schemes().contains(EntryPointScheme.HTTPS);
    }

    public static boolean servesHttps(AdvertisedRoute route) {
        return route.gone().isEmpty() && route.variant(EntryPointScheme.HTTPS).isPresent();
    }

    boolean take(HostNameOrWildcard host, EntryPointScheme scheme) {
        return scheme == EntryPointScheme.HTTPS && hosts.contains(host.text());
    }

    /**
     * Returns the routes of other nodes that this node does not serve over HTTPS because a TCP router has their host.
     */
    Stream<UnforwardablePeerRoute> unserved(NodeName self, FleetWideRoute shared) {
        AdvertisedRoute route = shared.route();
        return shared.owners().keySet().stream()
                .filter(node -> !node.equals(self)
                        && servesHttps(route)
                        && hosts.contains(route.host().text()))
                .limit(1)
                .map(node -> new UnforwardablePeerRoute(
                        new NodeForwardingConfig.Closed(route.host(), route.rule(), EntryPointScheme.HTTPS, 0),
                        node,
                        "a TCP router of this node has the same host name, and takes precedence"));
    }
}
