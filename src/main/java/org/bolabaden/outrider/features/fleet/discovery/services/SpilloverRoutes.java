package org.bolabaden.outrider.features.fleet.discovery.services;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.routes.HopConfig;
import org.bolabaden.outrider.core.config.routes.HopRouterSettings;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.features.fleet.discovery.hops.HaproxyToLocalTraefikHop;
import org.bolabaden.outrider.features.fleet.discovery.hops.HopChoices;
import org.bolabaden.outrider.features.fleet.discovery.localroutes.RouteContainer;
import org.bolabaden.outrider.features.fleet.discovery.routes.HeaderHopRequirements;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;

/**
 * Finds the routes whose copy on this node may share its clients while it is busy. Pure.
 *
 * <p>No rule of Traefik takes only a part of the requests. So all of them take a hop then, and those that the copy
 * keeps come back to this node's entry point like requests of another node. Each passes the labels of the copy that
 * serves it, and passes them once.
 *
 * @param containers this node's containers, by the keys of their routes
 */
record SpilloverRoutes(HopChoices hops, Map<String, RouteContainer> containers) {

    /** Returns the value of {@link HopConfig#returnPaths}. */
    Map<ServiceName, List<HopConfig.Target>> of(List<FleetWideRoute> routes, Map<ServiceName, Service> services) {
        Map<ServiceName, List<HopConfig.Target>> returnHops = new HashMap<>();
        for (FleetWideRoute sharedRoute : routes) {
            NodeRoute own = sharedRoute.owners().get(hops.self());
            if (own != null && sharedRoute.owners().size() > 1 && mayShare(sharedRoute, own)) {
                List<HopConfig.Target> back = Objects.requireNonNull(services.get(sharedRoute.name())).route().stream()
                        .flatMap(route -> route.routers().stream())
                        .flatMap(router -> returnHop(own, router).stream())
                        .toList();
                if (!back.isEmpty()) {
                    returnHops.put(sharedRoute.name(), back);
                }
            }
        }
        return returnHops;
    }

    /**
     * A client must meet the same access control at each copy, and must not get a rate limit's allowance once at each.
     */
    private boolean mayShare(FleetWideRoute route, NodeRoute own) {
        RouteContainer container = containers.get(own.key());
        return container != null
                && !container.remembers()
                && !route.copyPolicy().takesTurns()
                && route.owners().values().stream().noneMatch(copy -> copy.sticky() || copy.auth() != own.auth())
                && AccessControlMismatch.among(List.of(route)).findAny().isEmpty();
    }

    private Optional<HopConfig.Target> returnHop(NodeRoute own, HopRouterSettings router) {
        return own.variant(router.scheme())
                .filter(_ -> router.above().isPresent() && !router.edges().isEmpty())
                .filter(ownerRouter -> router.hopKind() != HopRouterSettings.HopKind.HEADERS
                        || ownerRouter.requirements().level() == HeaderHopRequirements.Level.NOTHING)
                .flatMap(_ -> new HaproxyToLocalTraefikHop(hops).besideOwners(router.scheme()));
    }
}
