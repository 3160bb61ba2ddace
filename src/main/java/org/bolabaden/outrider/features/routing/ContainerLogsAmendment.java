package org.bolabaden.outrider.features.routing;

import jakarta.inject.Singleton;
import java.util.HashMap;
import java.util.Map;
import org.bolabaden.outrider.config.registry.running.RunningConfiguration;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.discovery.RoutesReportedHealthyToPeers;
import org.bolabaden.outrider.fleet.discovery.routes.RouteHealthReport;
import org.bolabaden.outrider.fleet.peers.PeerReportTracker;
import org.bolabaden.outrider.fleet.peers.Peers;
import org.bolabaden.outrider.fleet.routing.CurrentRouting;
import org.bolabaden.outrider.report.overview.Overview;
import org.bolabaden.outrider.report.overview.OverviewAmendment;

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
