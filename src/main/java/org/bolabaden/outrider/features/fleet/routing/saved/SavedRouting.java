package org.bolabaden.outrider.features.fleet.routing.saved;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.OwnersFile;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.NodeLinkReport;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.docker.services.SavedContainersFile;
import org.bolabaden.outrider.features.fleet.gone.GoneNotes;
import org.bolabaden.outrider.features.fleet.holders.StoredHolders;
import org.bolabaden.outrider.features.fleet.reports.ConfiguredNodes;

/**
 * The part of a decision that survives a restart, so that a restarted Outrider changes no route and still serves the
 * names of a node that is out of reach.
 *
 * @param routes the routes and passthrough names of each node's Traefik
 * @param containers the containers with Outrider's own labels, and the ports that this node gave them
 * @param owners this node's name, the dead nodes, and the pools that were reported
 * @param gone the names that the nodes have lost, and those that were forgotten
 * @param labels what this node's labels say about copies of Traefik's routers
 * @param holders who holds the ports, and the names whose copies are no pool
 */
public record SavedRouting(
        Map<NodeName, NodeRoutes> routes,
        SavedContainersFile containers,
        OwnersFile owners,
        GoneNotes gone,
        Map<String, CopyPolicy> labels,
        StoredHolders holders) {

    /** The state of a node that has saved nothing. */
    public static final SavedRouting NONE = new SavedRouting(
            Map.of(),
            SavedContainersFile.NONE,
            new OwnersFile(Optional.empty(), Map.of(), Map.of()),
            GoneNotes.EMPTY,
            Map.of(),
            StoredHolders.UNSAVED);

    /**
     * Returns the routes with this node's entry under its present name, so that they keep their age when it is renamed.
     */
    public Map<NodeName, NodeRoutes> routesFor(NodeName self) {
        Map<NodeName, NodeRoutes> all = new TreeMap<>(routes);
        owners.self().map(all::remove).ifPresent(own -> all.put(self, own));
        return all;
    }

    /** Returns the links that this node reported last. */
    public NodeLinkReport links(Configuration configured) {
        NodeName self = ConfiguredNodes.of(configured).self();
        return Optional.ofNullable(routesFor(self).get(self))
                .map(NodeRoutes::links)
                .orElse(NodeLinkReport.WHOLE);
    }
}
