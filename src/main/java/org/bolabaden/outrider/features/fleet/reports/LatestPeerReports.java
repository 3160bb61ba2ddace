package org.bolabaden.outrider.features.fleet.reports;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.docker.PublishedPortService;
import org.bolabaden.outrider.features.fleet.gone.GoneReport;
import org.bolabaden.outrider.features.fleet.holders.PeerHolderReports;
import org.bolabaden.outrider.features.fleet.ownership.NodeExposure;

/**
 * The last reports of the peers that were heard since this process began.
 *
 * @param routesByNode the routes and passthrough names of each; empty for a peer that answered without any
 * @param containers the containers with Outrider's own labels
 * @param gone what each says about gone names
 * @param unanswered the peers that have not answered the last request, and that no other node relays
 * @param removed true if the fleet has removed this node, which then serves only its own containers
 * @param formerNodes the addresses of removed nodes whose Traefik may still pass connections here
 * @param holders what each says about holders
 * @param exposures what each says about being public
 */
public record LatestPeerReports(
        Map<NodeName, Optional<NodeRoutes>> routesByNode,
        Map<NodeName, List<PublishedPortService>> containers,
        Map<NodeName, GoneReport> gone,
        Set<NodeName> unanswered,
        boolean removed,
        Set<String> formerNodes,
        PeerHolderReports holders,
        Map<NodeName, Optional<NodeExposure>> exposures) {

    /** The reports before any peer has answered. */
    public static final LatestPeerReports NONE = new LatestPeerReports(Map.of(), Map.of(), Map.of(), Set.of());

    /** Creates the reports of a fleet that has removed no node. */
    public LatestPeerReports(
            Map<NodeName, Optional<NodeRoutes>> routesByNode,
            Map<NodeName, List<PublishedPortService>> containers,
            Map<NodeName, GoneReport> gone,
            Set<NodeName> unanswered) {
        this(routesByNode, containers, gone, unanswered, false, Set.of(), PeerHolderReports.NONE, Map.of());
    }

    /** Returns these reports with what is known of removals. */
    public LatestPeerReports within(boolean out, Set<String> former) {
        return new LatestPeerReports(routesByNode, containers, gone, unanswered, out, former, holders, exposures);
    }

    /** Returns these reports with what the peers say about holders. */
    public LatestPeerReports with(PeerHolderReports reports) {
        return new LatestPeerReports(
                routesByNode, containers, gone, unanswered, removed, formerNodes, reports, exposures);
    }

    /** Returns these reports with what the peers say about being public. */
    public LatestPeerReports withExposures(Map<NodeName, Optional<NodeExposure>> reported) {
        return new LatestPeerReports(
                routesByNode, containers, gone, unanswered, removed, formerNodes, holders, reported);
    }
}
