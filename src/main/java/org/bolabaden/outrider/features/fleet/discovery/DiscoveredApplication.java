package org.bolabaden.outrider.features.fleet.discovery;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;

/**
 * The containers behind some routers of one node's Traefik: a single container, or several replicas. Several of
 * Outrider's services may lead to them, and these come and go together.
 *
 * @param name the name of its service in Traefik, without the provider
 * @param routers the routers that lead to it, with their provider
 * @param services the services by which clients reach it
 */
public record DiscoveredApplication(String name, List<String> routers, List<String> services) {
    private record Parts(TreeSet<String> routers, TreeSet<String> services) {}

    /** Returns the applications behind the routes that a node shares. Pure. */
    public static List<DiscoveredApplication> of(NodeRoutes routes, NodeName node, Registry running) {
        TreeMap<String, Parts> all = new TreeMap<>();
        for (NodeRoute route : routes.routes()) {
            running.services().values().stream()
                    .filter(service -> isServedBy(service, route, node))
                    .forEach(service -> {
                        Parts parts = all.computeIfAbsent(
                                route.service(), first -> new Parts(new TreeSet<>(), new TreeSet<>()));
                        parts.routers().add(route.router());
                        parts.services().add(service.name().value());
                    });
        }
        List<DiscoveredApplication> applications = new ArrayList<>();
        all.forEach((name, parts) -> applications.add(
                new DiscoveredApplication(name, List.copyOf(parts.routers()), List.copyOf(parts.services()))));
        return applications;
    }

    private static boolean isServedBy(Service service, NodeRoute route, NodeName node) {
        return service.route()
                        .filter(shared -> shared.host().equals(route.host())
                                && shared.rule().equals(route.rule()))
                        .isPresent()
                && service.backends().stream()
                        .anyMatch(backend -> backend.node().equals(node));
    }
}
