package org.bolabaden.outrider.sidecar;

import java.util.Optional;
import java.util.function.Supplier;
import org.bolabaden.outrider.config.registry.values.BackendId;
import org.bolabaden.outrider.fleet.peers.PeerReportTracker;
import org.bolabaden.outrider.fleet.routing.RoutingDecisionLoop;
import org.bolabaden.outrider.fleet.traefik.TraefikSnapshot;
import org.bolabaden.outrider.health.probe.engine.ProbeEngine;
import org.bolabaden.outrider.health.verdicts.BackendHealth;
import org.bolabaden.outrider.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.health.verdicts.BackendVerdictChange;
import org.bolabaden.outrider.health.verdicts.HealthTracker;
import org.bolabaden.outrider.health.verdicts.ReducedCheckFrequencyPolicy;
import org.bolabaden.outrider.report.stages.Stages;

/**
 * The calls from a stage to stages that are made after it. A stage gets them in its constructor, and must not make them
 * before all stages exist.
 */
final class CircularDependencyCallbacks {
    private final Supplier<Stages> stages;
    private final Supplier<HealthCheckStages> checks;
    private final StageLifecycle lifecycle;

    CircularDependencyCallbacks(Supplier<Stages> stages, Supplier<HealthCheckStages> checks, StageLifecycle lifecycle) {
        this.stages = stages;
        this.checks = checks;
        this.lifecycle = lifecycle;
    }

    PeerReportTracker.Inputs peerInputs() {
        return new PeerReportTracker.Inputs(
                () -> stages().report(),
                () -> stages().discovery().running(),
                () -> stages().drains().inForce(),
                () -> stages().replication().version(),
                () -> checks.get().sharing(),
                service -> stages().primaries().offeredAt(service, stages().services()));
    }

    PeerReportTracker.Listeners peerListeners() {
        return new PeerReportTracker.Listeners(
                () -> stages().planner().replan(),
                this::onPeerRoutes,
                () -> stages().certificates().peersChanged(),
                () -> stages().outputs().renderSoon(),
                lifecycle::followMembership);
    }

    RoutingDecisionLoop.Listeners routingListeners(PeerReportTracker peers) {
        return new RoutingDecisionLoop.Listeners(
                lifecycle::follow,
                peers::publishSoon,
                () -> checks.get().redundantChecks().follow(),
                backend -> engine().probeSoon(backend));
    }

    ProbeEngine engine() {
        return checks.get().engine();
    }

    HealthTracker health() {
        return checks.get().health();
    }

    ReducedCheckFrequencyPolicy sharedPacing() {
        return (backend, settled) -> checks.get().sharing().pace(backend, settled);
    }

    void onTraefik(TraefikSnapshot snapshot, boolean pending) {
        stages().routerPlanner().take(snapshot, pending);
    }

    void onCertificates() {
        stages().certificateOrders().changed();
    }

    void onCommit() {
        lifecycle.reload(false);
    }

    Optional<BackendVerdict> verdict(BackendId backend) {
        return health().of(backend).map(BackendHealth::verdict);
    }

    void onVerdict(BackendVerdictChange change) {
        stages().otlp()
                .ifPresent(export -> export.judged(
                        change, stages().health().of(change.backend().id()).flatMap(BackendHealth::last)));
        stages().healthEvents().changed(change);
        stages().discovery().wake();
        stages().peers().publishSoon();
        stages().planner().replan();
    }

    private void onPeerRoutes() {
        stages().discovery().wake();
        checks.get().redundantChecks().onReports();
    }

    private Stages stages() {
        return stages.get();
    }
}
