package org.bolabaden.outrider.features.fleet.discovery;

import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;

/**
 * An HTTP service of services.yaml, compared with the labels that have its host names. The file decides, but labels may
 * show that it is out of date.
 *
 * @param nodes the nodes on which it runs according to services.yaml
 * @param labelled the nodes whose Traefik has one of its names from labels
 */
public record RegistryLabelDrift(String name, SortedSet<NodeName> nodes, SortedSet<NodeName> labelled) {
    /** Returns all HTTP services of services.yaml, in the file's order. Pure. */
    public static List<RegistryLabelDrift> of(Registry registry, Map<NodeName, NodeRoutes> routesByNode) {
        return registry.services().values().stream()
                .filter(service -> service.section() == RegistrySection.HTTP)
                .map(service -> of(service, routesByNode))
                .toList();
    }

    private static RegistryLabelDrift of(Service service, Map<NodeName, NodeRoutes> routesByNode) {
        SortedSet<NodeName> nodes = new TreeSet<>();
        service.backends().forEach(backend -> nodes.add(backend.node()));
        SortedSet<NodeName> labelled = new TreeSet<>();
        routesByNode.forEach((node, routes) -> {
            if (routes.routes().stream()
                    .anyMatch(route -> route.gone().isEmpty()
                            && service.isCalled(route.host().text()))) {
                labelled.add(node);
            }
        });
        return new RegistryLabelDrift(service.name().value(), nodes, labelled);
    }
}
