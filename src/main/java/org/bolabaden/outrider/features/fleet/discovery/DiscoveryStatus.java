package org.bolabaden.outrider.features.fleet.discovery;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.hops.HopToPeerEntryPoint;
import org.bolabaden.outrider.features.fleet.discovery.routes.LocalOnlyRouter;
import org.bolabaden.outrider.features.fleet.discovery.services.RefusedPeerRoute;

/**
 * Discovery's status for the operator, apart from the services that it makes. Immutable.
 *
 * @param on true if the settings switch discovery on
 * @param localOnly the routers of this node's Traefik that other nodes do not serve
 * @param fault why this node's Traefik cannot be read now; empty if it can
 * @param routeCounts how many routes each node reported last
 * @param remedies the settings to change in this node's Traefik
 * @param hops the hop that this node uses to each entry point of the other nodes
 * @param unserved the routes of other nodes that this node refuses
 * @param refused why a node's routes are not accepted, one line for each such node
 */
public record DiscoveryStatus(
        boolean on,
        List<LocalOnlyRouter> localOnly,
        Optional<String> fault,
        Map<NodeName, Integer> routeCounts,
        List<String> remedies,
        List<HopToPeerEntryPoint> hops,
        List<RefusedPeerRoute> unserved,
        List<String> refused) {

    /** The status of a node on which discovery is off. */
    public static final DiscoveryStatus OFF = new DiscoveryStatus(
            false, List.of(), Optional.empty(), Map.of(), List.of(), List.of(), List.of(), List.of());

    public DiscoveryStatus {
        localOnly = List.copyOf(localOnly);
    }
}
