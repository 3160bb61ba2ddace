package org.bolabaden.outrider.fleet.docker.services;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.config.registry.routes.CopyPolicy;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.discovery.routes.TestRoutes;
import org.bolabaden.outrider.fleet.docker.LocalPublishedServices;
import org.bolabaden.outrider.fleet.docker.PublishedPortService;
import org.bolabaden.outrider.fleet.holders.HolderOutcome;
import org.bolabaden.outrider.fleet.ownership.AbsentNodes;

/** Takes the steps of the routing decision that concern Outrider's own labels. */
final class Contests {

    private Contests() {}

    static ContainerConflictResolver of(
            Registry registry, Map<NodeName, List<PublishedPortService>> published, AbsentNodes nodes) {
        return ContainerConflictResolver.of(
                registry,
                published,
                TestRoutes.owners(registry, Map.of(), published, nodes, Instant.EPOCH)
                        .ownership(),
                HolderOutcome.NONE);
    }

    /** Returns the host names, and routers with their provider, that the labels keep to their node. */
    static Set<String> withheld(LocalPublishedServices own) {
        return own.routers().keySet().stream()
                .filter(name -> own.routers().get(name) == CopyPolicy.THIS_NODE_ONLY)
                .collect(Collectors.toSet());
    }

    static Registry served(ContainerServiceRegistrar services, Map<NodeName, List<PublishedPortService>> published) {
        return services.with(of(services.registry(), published, AbsentNodes.ALL_ALIVE));
    }
}
