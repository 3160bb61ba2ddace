package org.bolabaden.outrider.features.redeploy;

import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.drain.DrainManager;
import org.bolabaden.outrider.core.report.overview.NodeState;
import org.bolabaden.outrider.core.report.overview.Overview;
import org.bolabaden.outrider.core.report.overview.OverviewAmendment;
import org.bolabaden.outrider.features.fleet.discovery.RoutesReportedHealthyToPeers;
import org.bolabaden.outrider.features.fleet.discovery.routes.RouteHealthReport;
import org.bolabaden.outrider.features.fleet.peers.PeerReportTracker;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;

/** Keeps a site whose containers are being replaced from counting as down. */
@Singleton
final class UpdateExcuses implements OverviewAmendment {
    private final RoutesReportedHealthyToPeers healthyRoutes;
    private final DrainManager drainManager;
    private final PeerReportTracker peerTracker;
    // The overview's lock guards these two.
    private RedeployGraceTimers updates = RedeployGraceTimers.NONE;
    private Set<String> held = Set.of();

    UpdateExcuses(
            RoutesReportedHealthyToPeers healthyRoutes, DrainManager drainManager, PeerReportTracker peerTracker) {
        this.healthyRoutes = healthyRoutes;
        this.drainManager = drainManager;
        this.peerTracker = peerTracker;
    }

    @Override
    public Set<String> excused(NodeState state) {
        List<RouteHealthReport> reports =
                new ArrayList<>(peerTracker.fleet().healthyRoutes().values());
        reports.add(healthyRoutes.routes());
        updates = updates.withAnnounced(SitesBeingRedeployed.of(state.plan(), reports), state.now());
        held = drainManager.holds().inForce().stream()
                .flatMap(hold -> hold.held().stream())
                .map(ServiceName::value)
                .collect(Collectors.toSet());
        Set<String> excused = new HashSet<>(updates.excused(state.now()));
        excused.addAll(held);
        return excused;
    }

    @Override
    public Overview judged(Overview overview, Instant now) {
        Overview worded = overview.with(cause -> cause.kind() == CauseKind.UPDATING && held.contains(cause.subject())
                ? cause.effect("its requests wait").marked(Set.of(Cause.Mark.REQUESTS_WAIT))
                : cause);
        updates = updates.after(worded, now);
        return worded;
    }
}
