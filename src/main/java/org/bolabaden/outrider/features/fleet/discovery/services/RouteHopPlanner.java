package org.bolabaden.outrider.features.fleet.discovery.services;

import java.net.URI;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.routes.HopConfig;
import org.bolabaden.outrider.core.config.routes.HopRouterSettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.NodeEntryPoint;
import org.bolabaden.outrider.features.fleet.discovery.hops.HopChoices;
import org.bolabaden.outrider.features.fleet.discovery.hops.HopUnavailableReasons;
import org.bolabaden.outrider.features.fleet.discovery.routes.HeaderHopRequirements;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.discovery.routes.OwnerRouter;
import org.bolabaden.outrider.features.fleet.discovery.routes.TraefikCapabilities;
import org.bolabaden.outrider.features.fleet.traefik.model.TlsOptions;

/**
 * Decides for one route at one entry point which owners this node may pass its requests on to. Pure.
 */
record RouteHopPlanner(
        HopChoices hops,
        FleetWideRoute route,
        EntryPointScheme scheme,
        FleetRoutersForHostName host,
        HostPatternExclusions patterns) {

    /**
     * Returns how this node serves the route at this entry point. It is empty if no owner serves that scheme, or this
     * node has no container and may reach no owner.
     */
    Optional<HopRouterSettings> variant() {
        List<NodeName> reached = others().filter(node -> whyNot(node).isEmpty()).toList();
        RouterPriorities priorities = priorities();
        OptionalInt above = priorities.above(route.asCopy(hops.self()));
        int below = priorities.below(route);
        HostPatternExclusions.Ranked ranked = new HostPatternExclusions.Ranked(
                route.route().host(), route.route().rule(), scheme, priorities.claimed(route));
        List<String> others = patterns.of(ranked);
        return Stream.concat(reached.stream(), Stream.of(hops.self()))
                .flatMap(node -> ownerRouter(node).stream())
                .findFirst()
                .map(first -> new HopRouterSettings(
                        scheme,
                        route.displaces(hops.self()) ? above.orElse(below) : below,
                        above,
                        Stream.concat(priorities.except(route.asCopy(hops.self())).stream(), others.stream())
                                .toList(),
                        tlsOptions(),
                        first.requirements().clientIp(),
                        priorities.guard(route).map(guard -> guard.without(others)),
                        edges(reached),
                        !hops.hasHaproxy() || reached.isEmpty()
                                ? HopRouterSettings.HopKind.HEADERS
                                : isPool() ? HopRouterSettings.HopKind.PROXY_POOL : HopRouterSettings.HopKind.PROXY,
                        patterns.withheld(ranked)));
    }

    /**
     * Returns why this node refuses the route's requests instead of forwarding them to an owner. Call it when
     * {@link #variant} is empty.
     */
    Optional<RefusedPeerRoute> unserved() {
        if (route.isGone() || route.apart().containsKey(hops.self())) {
            return Optional.empty();
        }
        return others().flatMap(
                        node -> whyNot(node).map(why -> new RefusedPeerRoute(closed(), node, why, true)).stream())
                .findFirst();
    }

    private HopConfig.Closed closed() {
        return new HopConfig.Closed(
                route.route().host(), route.route().rule(), scheme, priorities().below(route));
    }

    /**
     * Returns the route's other owners that serve this scheme, the oldest first, so that a new copy changes nothing for
     * the first.
     */
    private Stream<NodeName> others() {
        return route.owners().entrySet().stream()
                .sorted(Comparator.comparing(owner -> owner.getValue().since()))
                .map(Map.Entry::getKey)
                .filter(node -> !node.equals(hops.self())
                        && ownerRouter(node).isPresent()
                        && hops.edge(entryPoint(node)).isPresent());
    }

    private Optional<OwnerRouter> ownerRouter(NodeName node) {
        return Optional.ofNullable(route.owners().get(node)).flatMap(route -> route.variant(scheme));
    }

    /** Returns why this node must not forward the route's requests to that owner, with the remedy. */
    private Optional<String> whyNot(NodeName node) {
        HeaderHopRequirements requirements = ownerRouter(node).orElseThrow().requirements();
        if (requirements.level() == HeaderHopRequirements.Level.UNKNOWN) {
            return Optional.of(requirements.cause());
        }
        return hops.detour(node)
                .filter(route.apart()::containsKey)
                .map(via -> "there is no direct link to " + node + ", and " + via
                        + " (the relay node) has another application under this name;"
                        + " remove that application, or fix the link")
                .or(() -> hops.whyNot(entryPoint(node)))
                .or(() -> hops.hasHaproxy()
                        ? Optional.empty()
                        : new HopUnavailableReasons(hops)
                                .ofRoute(
                                        entryPoint(node),
                                        requirements,
                                        route.route().host().isPattern()));
    }

    private Map<NodeName, URI> edges(List<NodeName> reached) {
        Map<NodeName, URI> edges = new LinkedHashMap<>();
        reached.forEach(node -> edges.put(node, hops.edge(entryPoint(node)).orElseThrow()));
        return edges;
    }

    /**
     * Returns true if HAProxy must balance the route's requests: several other nodes have the route, or it has a sticky
     * cookie. Nodes that had it lately count too, so that a copy's restart reloads no HAProxy.
     */
    private boolean isPool() {
        long claims = host.routes().entrySet().stream()
                .filter(one -> !one.getKey().equals(hops.self())
                        && one.getValue().stream().anyMatch(route.route()::isUnderSameRule))
                .count();
        return claims > 1 || route.route().sticky();
    }

    /**
     * Returns the TLS options that this node's routers must name: those of its own label for the host, or else the
     * first of an owner that this node has too. All routes of a host get the same, since Traefik gives routers that
     * differ its default options.
     */
    private Optional<String> tlsOptions() {
        List<String> known = hops.own()
                .flatMap(NodeRoutes::capabilities)
                .map(TraefikCapabilities::tlsOptions)
                .orElse(List.of());
        String usual = Optional.of(hops.ownSettings(scheme).tlsOptions())
                .filter(name -> !name.isEmpty())
                .orElse("default");
        Comparator<String> defaultLast = Comparator.comparing(TlsOptions.DEFAULT::equals);
        return Stream.of(
                        optionsOf(host.routesOf(hops.self()).stream()
                                .filter(route -> route.gone().isEmpty())),
                        optionsOf(host.allRoutes().filter(route -> route.gone().isEmpty()))
                                .sorted(defaultLast),
                        optionsOf(host.allRoutes()).sorted(defaultLast))
                .flatMap(Function.identity())
                .filter(name -> name.equals("default") || known.contains(name))
                .findFirst()
                .filter(name -> !name.equals(usual));
    }

    private Stream<String> optionsOf(Stream<NodeRoute> routes) {
        return routes.flatMap(route -> route.variant(scheme).stream()).map(OwnerRouter::tlsOptions);
    }

    private RouterPriorities priorities() {
        return RouterPriorities.of(hops.self(), scheme, host);
    }

    private NodeEntryPoint entryPoint(NodeName node) {
        return new NodeEntryPoint(node, scheme);
    }
}
