package org.bolabaden.outrider.features.fleet.docker.services;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes;
import org.bolabaden.outrider.features.fleet.docker.LocalPublishedServices;
import org.bolabaden.outrider.features.fleet.docker.PublishedPortService;
import org.bolabaden.outrider.features.fleet.holders.HolderOutcome;
import org.bolabaden.outrider.features.fleet.ownership.AbsentNodes;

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
