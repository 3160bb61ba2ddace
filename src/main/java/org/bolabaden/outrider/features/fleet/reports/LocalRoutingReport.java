package org.bolabaden.outrider.features.fleet.reports;

import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.docker.PublishedPortService;
import org.bolabaden.outrider.features.fleet.gone.GoneReport;
import org.bolabaden.outrider.features.fleet.holders.HolderReport;
import org.bolabaden.outrider.features.fleet.ownership.NodeExposure;

/**
 * What this node tells its peers about the names that it has.
 *
 * @param routes its routes and passthrough names; empty if discovery is off, or its Traefik was never read
 * @param containers its containers with Outrider's own labels
 * @param exposure whether it and its sites are public
 */
public record LocalRoutingReport(
        Optional<NodeRoutes> routes,
        List<PublishedPortService> containers,
        GoneReport gone,
        HolderReport holders,
        Optional<NodeExposure> exposure) {

    public static final LocalRoutingReport NONE = new LocalRoutingReport(Optional.empty(), List.of());

    /** Returns the report of a node without discovery. */
    public static LocalRoutingReport of(NodeExposure exposure) {
        return new LocalRoutingReport(NONE.routes, NONE.containers, NONE.gone, NONE.holders, Optional.of(exposure));
    }

    /** Creates the report of a node that knows of no gone name. */
    public LocalRoutingReport(Optional<NodeRoutes> routes, List<PublishedPortService> containers) {
        this(routes, containers, GoneReport.NONE, HolderReport.EMPTY, Optional.empty());
    }

    /**
     * Returns true if the peers should hear of the change at once. The first record of a place is no such news unless
     * this node holds it: the holder tells all peers itself, and each echo would cost every node a report and a decision.
     */
    public boolean isNewsAfter(LocalRoutingReport earlier, NodeName self) {
        HolderReport told = holders.withoutLearntSince(earlier.holders, self);
        return !new LocalRoutingReport(routes, containers, gone, told, exposure).equals(earlier);
    }
}
