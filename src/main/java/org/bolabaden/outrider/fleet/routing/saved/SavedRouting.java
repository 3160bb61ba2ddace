package org.bolabaden.outrider.fleet.routing.saved;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.bolabaden.outrider.config.registry.Configuration;
import org.bolabaden.outrider.config.registry.routes.ReplicaTrafficPolicy;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.discovery.DeadNodesAndPoolsStateFile;
import org.bolabaden.outrider.fleet.discovery.advertised.NodeRouteAdvertisement;
import org.bolabaden.outrider.fleet.discovery.connectivity.NodeLinkReport;
import org.bolabaden.outrider.fleet.docker.services.SavedContainersFile;
import org.bolabaden.outrider.fleet.election.StoredRouteHolders;
import org.bolabaden.outrider.fleet.missing.FleetMissingServiceNotices;
import org.bolabaden.outrider.fleet.routing.reports.ConfiguredNodes;

/**
 * The part of a decision that survives a restart, so that a restarted Outrider changes no route and still serves the names of a node
 * that is out of reach.
 *
 * @param routes the routes and passed names of each node's Traefik
 * @param containers the containers with Outrider's own labels, and the ports that this node gave them
 * @param owners this node's name, the dead nodes, and the pools that were reported
 * @param gone the names that the nodes have lost, and those that were forgotten
 * @param labels what this node's labels say about copies of Traefik's routers
 * @param holders who holds the ports, and the names whose copies are no pool
 */
public record SavedRouting(
        Map<NodeName, NodeRouteAdvertisement> routes,
        SavedContainersFile containers,
        DeadNodesAndPoolsStateFile owners,
        FleetMissingServiceNotices gone,
        Map<String, ReplicaTrafficPolicy> labels,
        StoredRouteHolders holders) {

    /** The state of a node that has saved nothing. */
    public static final SavedRouting NONE = new SavedRouting(
            Map.of(),
            SavedContainersFile.NONE,
            new DeadNodesAndPoolsStateFile(Optional.empty(), Map.of(), Map.of()),
            FleetMissingServiceNotices.EMPTY,
            Map.of(),
            StoredRouteHolders.UNSAVED);

    /** Returns the routes with this node's entry under its present name, so that they keep their age when it is renamed. */
    public Map<NodeName, NodeRouteAdvertisement> routesFor(NodeName self) {
        Map<NodeName, NodeRouteAdvertisement> all = new TreeMap<>(routes);
        owners.self().map(all::remove).ifPresent(own -> all.put(self, own));
        return all;
    }

    /** Returns the links that this node reported last. */
    public NodeLinkReport links(Configuration files) {
        NodeName self = ConfiguredNodes.of(files).self();
        return Optional.ofNullable(routesFor(self).get(self))
                .map(NodeRouteAdvertisement::links)
                .orElse(NodeLinkReport.WHOLE);
    }
}
