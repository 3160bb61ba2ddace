package org.bolabaden.outrider.features.routing;

import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.Configuration;
import org.bolabaden.outrider.config.registry.Stage;
import org.bolabaden.outrider.config.registry.running.RunningConfiguration;
import org.bolabaden.outrider.config.registry.values.BackendId;
import org.bolabaden.outrider.fleet.containerhealth.RedundantCheckFilter;
import org.bolabaden.outrider.fleet.discovery.routes.CopyUnreadyReason;
import org.bolabaden.outrider.fleet.peers.HealthCheckDeduplicator;
import org.bolabaden.outrider.fleet.peers.PeerReportTracker;
import org.bolabaden.outrider.fleet.routing.PlannedRouting;
import org.bolabaden.outrider.fleet.routing.RoutingDecisionLoop;
import org.bolabaden.outrider.health.probe.ProbeListener;
import org.bolabaden.outrider.health.probe.engine.ProbeEngine;
import org.bolabaden.outrider.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.health.verdicts.HealthTracker;
import org.bolabaden.outrider.health.verdicts.ReducedCheckFrequencyPolicy;
import org.bolabaden.outrider.plan.Plan;
import org.bolabaden.outrider.report.overview.StartingContainerDiagnostics;
import org.bolabaden.outrider.report.stages.Findings;
import org.bolabaden.outrider.sidecar.CheckFilter;
import org.bolabaden.outrider.sidecar.Feature;
import org.bolabaden.outrider.support.events.Cause;

/** Spares checks that tell nothing new: those of discovered containers, and those that other nodes make. */
@Singleton
public final class ContainerChecksFeature implements Feature, CheckFilter {
    private final RedundantCheckFilter checkFilter;
    private final RunningConfiguration configuration;
    private final RoutingDecisionLoop discoveryLoop;
    private final ReducedCheckFrequencyPolicy pacing;
    private boolean inUse;

    ContainerChecksFeature(
            RunningConfiguration configuration,
            RoutingDecisionLoop discoveryLoop,
            HealthCheckDeduplicator sharing,
            RedundantCheckFilter checkFilter) {
        this.checkFilter = checkFilter;
        this.configuration = configuration;
        this.discoveryLoop = discoveryLoop;
        this.pacing = sharing.orWhileUp(discoveryLoop.view()::minInterval);
    }

    @Produces
    @Singleton
    static RedundantCheckFilter filter(
            RoutingDecisionLoop discovery, ProbeEngine engine, HealthTracker health, PeerReportTracker peers) {
        return new RedundantCheckFilter(
                discovery, () -> engine, health, () -> peers.fleet().healthyRoutes(), peers::publishSoon);
    }

    @Override
    public List<Stage> stages() {
        return List.of(checkFilter);
    }

    /** The filter stays when discovery is switched off, since checks that it has asked for may still be under way. */
    @Override
    public Optional<CheckFilter> checkFilter(Configuration running) {
        inUse |= running.settings().discovery().isPresent()
                || running.settings().peers().store().isPresent();
        return inUse ? Optional.of(this) : Optional.empty();
    }

    @Override
    public ProbeListener before(ProbeListener next) {
        checkFilter.handOnTo(next);
        return checkFilter;
    }

    @Override
    public Optional<Duration> pace(BackendId backend, BackendVerdict.Status settled) {
        return pacing.pace(backend, settled);
    }

    @Override
    public void addTo(Findings findings) {
        starting(findings.plan()).forEach(findings::explanation);
        findings.edges(discoveryLoop.links().reachability().rateLimiters());
    }

    /** Traefik has no router for a container until its health check passes, so such a copy is among the gone ones. */
    private List<Cause> starting(Plan plan) {
        return Stream.concat(
                        configuration.services().backends().stream()
                                .filter(backend -> checkFilter
                                        .unreadyReason(backend.id())
                                        .equals(Optional.of(CopyUnreadyReason.STARTING)))
                                .map(backend -> StartingContainerDiagnostics.note(
                                        backend.id().service(), backend.node())),
                        PlannedRouting.of(plan).gone().all().stream()
                                .filter(gone -> gone.note().isStarting()
                                        && !PlannedRouting.of(plan)
                                                .gone()
                                                .dead()
                                                .contains(gone.node()))
                                .map(gone -> StartingContainerDiagnostics.note(gone.service(), gone.node())))
                .distinct()
                .toList();
    }
}
