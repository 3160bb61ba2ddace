package org.bolabaden.outrider.fleet.docker;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.config.registry.NodeName;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.fleet.ownership.NodeStates;
import org.bolabaden.outrider.fleet.routing.HostOwners;

/** Takes the steps of the routing decision that concern Outrider's own labels. */
final class Contests {

    private Contests() {}

    static ContainerContest of(Registry files, Map<NodeName, List<PublishedService>> offers, NodeStates nodes) {
        return ContainerContest.of(
                files,
                offers,
                HostOwners.of(files, Map.of(), offers, nodes, Instant.EPOCH).ownership(),
                nodes);
    }

    static Registry served(ContainerServices services, Map<NodeName, List<PublishedService>> offers) {
        return services.with(of(services.registry(), offers, NodeStates.ALL_ALIVE));
    }
}
