package org.bolabaden.outrider.fleet.discovery.services;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.bolabaden.outrider.config.registry.Service;
import org.bolabaden.outrider.config.registry.routes.HopRouterSettings;
import org.bolabaden.outrider.config.registry.routes.HopConfig;
import org.bolabaden.outrider.config.registry.settings.NodeSettings;
import org.bolabaden.outrider.config.registry.values.ServiceName;
import org.bolabaden.outrider.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.fleet.discovery.routes.HeaderHopRequirements;
import org.bolabaden.outrider.fleet.discovery.hops.HaproxyToLocalTraefikHop;
import org.bolabaden.outrider.fleet.discovery.hops.HopChoices;
import org.bolabaden.outrider.fleet.discovery.localroutes.RouteContainer;

/**
 * Finds the routes whose copy on this node may share its visitors while it is busy. Pure.
 *
 * <p>No rule of Traefik takes only a part of the requests. So all of them take a hop then, and those that the copy keeps come back to
 * this node's entry point like requests of another node. Each passes the labels of the copy that serves it, and passes them once.
 *
 * @param containers this node's containers, by the keys of their routes
 */
record SpilloverRoutes(
        NodeSettings settings, HopChoices hops, Map<String, RouteContainer> containers) {

    /** Returns the value of {@link HopConfig#waysBack}. */
    Map<ServiceName, List<HopConfig.Target>> of(
            List<FleetWideRoute> routes, Map<ServiceName, Service> services) {
        Map<ServiceName, List<HopConfig.Target>> ways = new HashMap<>();
        for (FleetWideRoute shared : routes) {
            NodeRoute own = shared.owners().get(hops.self());
            if (own != null && shared.owners().size() > 1 && mayShare(shared, own)) {
                List<HopConfig.Target> back =
                        Objects.requireNonNull(services.get(shared.name())).route().stream()
                                .flatMap(route -> route.variants().stream())
                                .flatMap(variant -> wayBack(own, variant).stream())
                                .toList();
                if (!back.isEmpty()) {
                    ways.put(shared.name(), back);
                }
            }
        }
        return ways;
    }

    /** A visitor must meet the same guards at each copy, and must not get a rate limit's allowance once at each. */
    private boolean mayShare(FleetWideRoute shared, NodeRoute own) {
        RouteContainer container = containers.get(own.key());
        return container != null
                && !container.remembers()
                && !shared.copies().takesTurns()
                && shared.owners().values().stream().noneMatch(twin -> twin.sticky() || twin.guard() != own.guard())
                && AccessControlMismatch.among(List.of(shared)).findAny().isEmpty()
                && settings.templates().stream().noneMatch(SpilloverRoutes::isUsersCopy);
    }

    /** A copy of an earlier template has only one half of the way, or none. */
    private static boolean isUsersCopy(NodeSettings.Template template) {
        return !template.kind().equals(template.input());
    }

    private Optional<HopConfig.Target> wayBack(NodeRoute own, HopRouterSettings variant) {
        return own.variant(variant.scheme())
                .filter(_ -> variant.above().isPresent() && !variant.edges().isEmpty())
                .filter(offered -> variant.hopKind() != HopRouterSettings.HopKind.HEADERS
                        || (offered.needs().level() == HeaderHopRequirements.Level.NOTHING
                                && !offered.needs().excused()))
                .flatMap(_ -> new HaproxyToLocalTraefikHop(hops).besideOwners(variant));
    }
}
