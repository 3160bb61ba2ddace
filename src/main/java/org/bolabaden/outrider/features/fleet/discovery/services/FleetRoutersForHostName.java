package org.bolabaden.outrider.features.fleet.discovery.services;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.discovery.routes.OwnerRouter;
import org.bolabaden.outrider.features.fleet.discovery.routes.TraefikCapabilities;
import org.bolabaden.outrider.features.fleet.discovery.routes.WildcardRouter;
import org.bolabaden.outrider.features.fleet.traefik.model.TlsOptions;
import org.bolabaden.outrider.support.names.ClaimedHost;

/**
 * The routers that all nodes report for one host.
 *
 * @param routes the routes that each node shares, including those that went lately
 * @param localOnly the routers that each node does not share
 * @param wildcards this node's {@link WildcardRouter}s, restricted to the host
 */
record FleetRoutersForHostName(
        Map<NodeName, List<NodeRoute>> routes,
        Map<NodeName, List<NodeRoutes.UnsharedRouter>> localOnly,
        List<NodeRoutes.UnsharedRouter> wildcards) {

    /** Groups the nodes' routes by host. */
    static Map<ClaimedHost, FleetRoutersForHostName> byHost(NodeName self, Map<NodeName, NodeRoutes> routesByNode) {
        List<WildcardRouter> wildcards = Optional.ofNullable(routesByNode.get(self))
                .flatMap(NodeRoutes::capabilities)
                .map(TraefikCapabilities::wildcards)
                .orElse(List.of());
        Map<ClaimedHost, FleetRoutersForHostName> all = new TreeMap<>();
        Function<ClaimedHost, FleetRoutersForHostName> of = host -> all.computeIfAbsent(
                host,
                first -> new FleetRoutersForHostName(
                        new TreeMap<>(),
                        new TreeMap<>(),
                        wildcards.stream()
                                .flatMap(router -> router.at(host).stream())
                                .toList()));
        routesByNode.forEach((node, nodeRoutes) -> {
            nodeRoutes
                    .routes()
                    .forEach(route -> of.apply(route.host())
                            .routes
                            .computeIfAbsent(node, first -> new ArrayList<>())
                            .add(route));
            nodeRoutes.localOnly().stream()
                    .filter(router ->
                            node.equals(self) || !isCatchAllOfBoth(router, nodeRoutes, of.apply(router.host())))
                    .forEach(router -> of.apply(router.host())
                            .localOnly
                            .computeIfAbsent(node, first -> new ArrayList<>())
                            .add(router));
        });
        return all;
    }

    /**
     * Returns true if the other node's router is a catch-all that this node has too. Each node then uses its own.
     * Priorities are not compared: they differ if they come from rules with the nodes' names in them.
     */
    private static boolean isCatchAllOfBoth(
            NodeRoutes.UnsharedRouter router, NodeRoutes nodeRoutes, FleetRoutersForHostName host) {
        return host.wildcards.stream()
                        .anyMatch(own -> own.rule().equals(router.rule())
                                && own.schemes().equals(router.schemes()))
                && nodeRoutes.capabilities().stream()
                        .flatMap(capabilities -> capabilities.wildcards().stream())
                        .anyMatch(wildcard -> wildcard.at(router.host()).equals(Optional.of(router)));
    }

    /** Returns a copy without that node's routes for that rule. */
    FleetRoutersForHostName without(NodeName node, String rule) {
        Map<NodeName, List<NodeRoute>> others = new TreeMap<>(routes);
        others.put(
                node,
                routesOf(node).stream()
                        .filter(route -> !route.rule().equals(rule))
                        .toList());
        others.values().removeIf(List::isEmpty);
        return new FleetRoutersForHostName(others, localOnly, wildcards);
    }

    /**
     * Returns the TLS options that all routers give the host; empty for the default ones, or if that node has a router
     * for it.
     */
    Optional<String> tlsOptionsForeignTo(NodeName self) {
        List<String> options = Stream.concat(
                        allRoutes()
                                .filter(route -> route.gone().isEmpty())
                                .flatMap(route -> route.variant(EntryPointScheme.HTTPS).stream())
                                .map(OwnerRouter::tlsOptions),
                        allLocalOnly().filter(TcpRouterHosts::servesHttps).map(NodeRoutes.UnsharedRouter::tlsOptions))
                .distinct()
                .toList();
        boolean namedHere = routesOf(self).stream().anyMatch(TcpRouterHosts::servesHttps)
                || localOnlyOf(self).stream().anyMatch(TcpRouterHosts::servesHttps);
        return namedHere || options.size() != 1 || options.contains(TlsOptions.DEFAULT) || options.contains("")
                ? Optional.empty()
                : Optional.of(options.getFirst());
    }

    List<NodeRoute> routesOf(NodeName node) {
        return routes.getOrDefault(node, List.of());
    }

    List<NodeRoutes.UnsharedRouter> localOnlyOf(NodeName node) {
        return localOnly.getOrDefault(node, List.of());
    }

    Stream<NodeRoute> allRoutes() {
        return routes.values().stream().flatMap(List::stream);
    }

    Stream<NodeRoutes.UnsharedRouter> allLocalOnly() {
        return localOnly.values().stream().flatMap(List::stream);
    }
}
