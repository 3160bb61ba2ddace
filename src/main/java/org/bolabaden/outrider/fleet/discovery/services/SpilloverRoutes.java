package org.bolabaden.outrider.fleet.discovery.services;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.bolabaden.outrider.config.registry.Service;
import org.bolabaden.outrider.config.registry.routes.ForwardingRouterSettings;
import org.bolabaden.outrider.config.registry.routes.NodeForwardingConfig;
import org.bolabaden.outrider.config.registry.settings.NodeSettings;
import org.bolabaden.outrider.config.registry.values.ServiceName;
import org.bolabaden.outrider.fleet.discovery.advertised.AdvertisedRoute;
import org.bolabaden.outrider.fleet.discovery.advertised.XForwardedForHopRequirements;
import org.bolabaden.outrider.fleet.discovery.hops.HaproxyToLocalTraefikHop;
import org.bolabaden.outrider.fleet.discovery.hops.HopProtocolSelector;
import org.bolabaden.outrider.fleet.discovery.localroutes.RouteUpstreamContainer;

/**
 * Finds the routes whose copy on this node may share its visitors while it is busy. Pure.
 *
 * <p>No rule of Traefik takes only a part of the requests. So all of them take a hop then, and those that the copy keeps come back to
 * this node's entry point like requests of another node. Each passes the labels of the copy that serves it, and passes them once.
 *
 * @param containers this node's containers, by the keys of their routes
 */
record SpilloverRoutes(
        NodeSettings settings, HopProtocolSelector hops, Map<String, RouteUpstreamContainer> containers) {

    /** Returns the value of {@link NodeForwardingConfig#waysBack}. */
    Map<ServiceName, List<NodeForwardingConfig.Target>> of(
            List<FleetWideRoute> routes, Map<ServiceName, Service> services) {
        Map<ServiceName, List<NodeForwardingConfig.Target>> ways = new HashMap<>();
        for (FleetWideRoute shared : routes) {
            AdvertisedRoute own = shared.owners().get(hops.self());
            if (own != null && shared.owners().size() > 1 && mayShare(shared, own)) {
                List<NodeForwardingConfig.Target> back =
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
    private boolean mayShare(FleetWideRoute shared, AdvertisedRoute own) {
        RouteUpstreamContainer container = containers.get(own.key());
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

    private Optional<NodeForwardingConfig.Target> wayBack(AdvertisedRoute own, ForwardingRouterSettings variant) {
        return own.variant(variant.scheme())
                .filter(_ -> variant.above().isPresent() && !variant.edges().isEmpty())
                .filter(offered -> variant.hopKind() != ForwardingRouterSettings.HopKind.HEADERS
                        || (offered.needs().level() == XForwardedForHopRequirements.Level.NOTHING
                                && !offered.needs().excused()))
                .flatMap(_ -> new HaproxyToLocalTraefikHop(hops).besideOwners(variant));
    }
}
