package org.bolabaden.outrider.features.fleet;

import jakarta.inject.Singleton;
import java.util.HashMap;
import java.util.Map;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.report.overview.Overview;
import org.bolabaden.outrider.core.report.overview.OverviewAmendment;
import org.bolabaden.outrider.features.fleet.discovery.RoutesReportedHealthyToPeers;
import org.bolabaden.outrider.features.fleet.discovery.routes.RouteHealthReport;
import org.bolabaden.outrider.features.fleet.peers.PeerReportTracker;
import org.bolabaden.outrider.features.fleet.peers.Peers;
import org.bolabaden.outrider.features.fleet.routing.CurrentRouting;

/** Adds a failing site's containers to its cause, on whichever node they run. */
@Singleton
record ContainerLogsAmendment(
        RoutesReportedHealthyToPeers healthyRoutes,
        RunningConfiguration configuration,
        CurrentRouting currentRouting,
        PeerReportTracker peerTracker)
        implements OverviewAmendment {
    @Override
    public Overview withRemedies(Overview overview) {
        Map<NodeName, ContainerLogsRemedy.OfNode> nodes = new HashMap<>();
        Peers peers = peerTracker.fleet();
        Map<NodeName, RouteHealthReport> reports = peers.healthyRoutes();
        peers.all()
                .forEach(peer -> peer.lastReport()
                        .ifPresent(report -> nodes.put(
                                peer.node(),
                                new ContainerLogsRemedy.OfNode(
                                        report.containerNames(),
                                        reports.getOrDefault(peer.node(), RouteHealthReport.NONE)))));
        nodes.put(
                configuration.self(),
                new ContainerLogsRemedy.OfNode(currentRouting.serviceContainers(), healthyRoutes.routes()));
        return overview.with(new ContainerLogsRemedy(nodes)::addedTo);
    }
}
