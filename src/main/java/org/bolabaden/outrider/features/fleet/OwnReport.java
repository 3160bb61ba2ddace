package org.bolabaden.outrider.features.fleet;

import io.quarkus.arc.All;
import jakarta.inject.Singleton;
import java.util.List;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.running.RegistryReloader;
import org.bolabaden.outrider.core.haproxy.sessions.DrainingSessionsCounter;
import org.bolabaden.outrider.core.health.drain.DrainManager;
import org.bolabaden.outrider.core.health.outliers.OutlierDetectionStage;
import org.bolabaden.outrider.core.health.verdicts.HealthTracker;
import org.bolabaden.outrider.core.health.verdicts.SuspectedPartition;
import org.bolabaden.outrider.core.operate.DrainedSessions;
import org.bolabaden.outrider.core.plan.Routing;
import org.bolabaden.outrider.core.report.stages.ProxyWatch;
import org.bolabaden.outrider.features.fleet.discovery.RoutesReportedHealthyToPeers;
import org.bolabaden.outrider.features.fleet.peers.NodeReport;
import org.bolabaden.outrider.features.fleet.peers.NodeReportSection;
import org.bolabaden.outrider.features.fleet.peers.PeerReportTracker;
import org.bolabaden.outrider.features.fleet.reports.LocalRoutingReport;
import org.bolabaden.outrider.features.fleet.routing.CurrentRouting;
import org.bolabaden.outrider.features.fleet.routing.RoutingDecision;
import org.bolabaden.outrider.support.observe.SidecarStart;

/** Makes what this node tells its peers of itself: the core's state, its routes, and each feature's section. */
@Singleton
record OwnReport(
        RoutesReportedHealthyToPeers healthyRoutes,
        @All List<NodeReportSection> sections,
        SidecarStart start,
        RegistryReloader reloader,
        Routing routing,
        HealthTracker healthTracker,
        DrainManager drainManager,
        OutlierDetectionStage outlierStage,
        ProxyWatch proxyWatch,
        DrainedSessions drainedSessions,
        CurrentRouting currentRouting,
        PeerReportTracker peerTracker) {
    /** Asks HAProxy while something is drained. */
    NodeReport get() {
        RoutingDecision decision = currentRouting.decision();
        Configuration running = decision.running();
        LocalRoutingReport own = decision.report();
        NodeReport report = NodeReport.of(
                        running.settings().node(),
                        start.version(),
                        running.registry(),
                        reloader.running().at(),
                        healthTracker.isolation().map(SuspectedPartition::reason),
                        healthTracker.summary(running.registry()),
                        drainManager.shared(),
                        DrainingSessionsCounter.of(drainManager.inForce(), routing::drainable, drainedSessions::all),
                        peerTracker.fleet())
                .withRoutes(own.routes(), own.containers(), proxyWatch.dead())
                .withGone(own.gone())
                .withExposure(own.exposure())
                .withHolders(own.holders())
                .withHealthyRoutes(healthyRoutes.routes())
                .withContainerNames(currentRouting.serviceContainers())
                .withEjected(outlierStage.ejectedCopies(running.registry()))
                .withInterfaces(peerTracker.membership().ownAddresses());
        for (NodeReportSection section : sections) {
            report = section.addTo(report);
        }
        return report;
    }
}
