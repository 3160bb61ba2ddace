package org.bolabaden.outrider.features.peers;

import jakarta.inject.Singleton;
import org.bolabaden.outrider.apply.haproxy.sessions.DrainingSessionsCounter;
import org.bolabaden.outrider.config.registry.Configuration;
import org.bolabaden.outrider.config.registry.running.RegistryReloader;
import org.bolabaden.outrider.fleet.peers.NodeReport;
import org.bolabaden.outrider.fleet.peers.NodeReportSection;
import org.bolabaden.outrider.fleet.peers.PeerReportTracker;
import org.bolabaden.outrider.fleet.routing.RoutingDecision;
import org.bolabaden.outrider.fleet.routing.RoutingDecisionLoop;
import org.bolabaden.outrider.fleet.routing.reports.LocalRoutingReport;
import org.bolabaden.outrider.health.drain.DrainManager;
import org.bolabaden.outrider.health.outliers.OutlierDetectionStage;
import org.bolabaden.outrider.health.verdicts.HealthTracker;
import org.bolabaden.outrider.health.verdicts.SuspectedPartition;
import org.bolabaden.outrider.operate.DrainedSessions;
import org.bolabaden.outrider.plan.Routing;
import org.bolabaden.outrider.report.stages.ProxyWatch;
import org.bolabaden.outrider.sidecar.Feature;
import org.bolabaden.outrider.sidecar.Features;
import org.bolabaden.outrider.support.observe.SidecarStart;

/** Makes what this node tells its peers of itself: the core's state, its routes, and each feature's section. */
@Singleton
record OwnReport(
        Features features,
        SidecarStart start,
        RegistryReloader reloader,
        Routing routing,
        HealthTracker healthTracker,
        DrainManager drainManager,
        OutlierDetectionStage outlierStage,
        ProxyWatch proxyWatch,
        DrainedSessions drainedSessions,
        RoutingDecisionLoop discoveryLoop,
        PeerReportTracker peerTracker) {
    /** Asks HAProxy while something is drained. */
    NodeReport get() {
        RoutingDecision decision = discoveryLoop.routing();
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
                .withHealthyRoutes(discoveryLoop.healthyRoutes().routes())
                .withContainerNames(discoveryLoop.view().serviceContainers())
                .withEjected(outlierStage.ejectedCopies(running.registry()))
                .withInterfaces(peerTracker.membership().ownAddresses());
        for (Feature feature : features.all()) {
            if (feature.reportSection().orElse(null) instanceof NodeReportSection section) {
                report = section.addTo(report);
            }
        }
        return report;
    }
}
