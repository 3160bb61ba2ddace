package org.bolabaden.outrider.features.peers;

import jakarta.inject.Singleton;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.bolabaden.outrider.apply.certificates.CertificateSyncStage;
import org.bolabaden.outrider.apply.render.OutputUpdateLoop;
import org.bolabaden.outrider.config.registry.KnownNodes;
import org.bolabaden.outrider.config.registry.running.RegistryReloader;
import org.bolabaden.outrider.fleet.containerhealth.RedundantCheckFilter;
import org.bolabaden.outrider.fleet.peers.PeerReportTracker;
import org.bolabaden.outrider.fleet.routing.RoutingDecisionLoop;
import org.bolabaden.outrider.plan.PlannerThread;
import org.bolabaden.outrider.sidecar.StageLifecycle;

/** Passes a change in the peers' reports on to the stages that it concerns. */
@Singleton
final class PeerNews {
    private final RegistryReloader reloader;
    private final PlannerThread planner;
    private final RoutingDecisionLoop discoveryLoop;
    private final PeerReportTracker peerTracker;
    private final RedundantCheckFilter checkFilter;
    private final CertificateSyncStage certificateSync;
    private final OutputUpdateLoop outputLoop;
    private final StageLifecycle lifecycle;
    private final AtomicBoolean plannedAsRemoved = new AtomicBoolean();
    private final AtomicReference<KnownNodes> judgedBy = new AtomicReference<>(KnownNodes.NONE);

    PeerNews(
            RegistryReloader reloader,
            PlannerThread planner,
            RoutingDecisionLoop discoveryLoop,
            PeerReportTracker peerTracker,
            RedundantCheckFilter checkFilter,
            CertificateSyncStage certificateSync,
            OutputUpdateLoop outputLoop,
            StageLifecycle lifecycle) {
        this.reloader = reloader;
        this.planner = planner;
        this.discoveryLoop = discoveryLoop;
        this.peerTracker = peerTracker;
        this.checkFilter = checkFilter;
        this.certificateSync = certificateSync;
        this.outputLoop = outputLoop;
        this.lifecycle = lifecycle;
    }

    void onRoutes() {
        discoveryLoop.wake();
        checkFilter.onReports();
    }

    void onCertificates() {
        certificateSync.peersChanged();
    }

    void onProtectedSites() {
        outputLoop.renderSoon();
    }

    /** Held files are judged again if more is known of the nodes, as when one of them has got the address that the files give it. */
    void onMembers() {
        boolean removed = peerTracker.membership().isRemoved();
        if (plannedAsRemoved.getAndSet(removed) != removed) {
            planner.replan();
        }
        if (reloader.isHeld()) {
            KnownNodes known = peerTracker.membership().known();
            if (!known.equals(judgedBy.getAndSet(known))) {
                lifecycle.reload(false);
            }
        }
    }
}
