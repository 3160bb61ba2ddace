package org.bolabaden.outrider.features.fleet;

import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.health.probe.ProbeListener;
import org.bolabaden.outrider.core.health.probe.engine.ProbeEngine;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.core.health.verdicts.HealthTracker;
import org.bolabaden.outrider.core.health.verdicts.ReducedCheckFrequencyPolicy;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.report.overview.StartingContainerDiagnostics;
import org.bolabaden.outrider.core.report.stages.Findings;
import org.bolabaden.outrider.core.sidecar.CheckFilter;
import org.bolabaden.outrider.core.sidecar.Feature;
import org.bolabaden.outrider.core.sidecar.FilteredChecks;
import org.bolabaden.outrider.features.fleet.containerhealth.RedundantCheckFilter;
import org.bolabaden.outrider.features.fleet.discovery.RoutesReportedHealthyToPeers;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.TraefikReachabilityMonitor;
import org.bolabaden.outrider.features.fleet.discovery.routes.CopyUnreadyReason;
import org.bolabaden.outrider.features.fleet.peers.HealthCheckDeduplicator;
import org.bolabaden.outrider.features.fleet.peers.PeerReportTracker;
import org.bolabaden.outrider.features.fleet.routing.CurrentRouting;
import org.bolabaden.outrider.features.fleet.routing.PlannedRouting;
import org.bolabaden.outrider.support.events.Cause;

/** Spares checks that tell nothing new: those of discovered containers, and those that other nodes make. */
@Singleton
public final class ContainerChecksFeature implements Feature, CheckFilter {
    private final TraefikReachabilityMonitor reachability;
    private final RedundantCheckFilter checkFilter;
    private final RunningConfiguration configuration;
    private final ReducedCheckFrequencyPolicy pacing;
    private boolean inUse;

    ContainerChecksFeature(
            TraefikReachabilityMonitor reachability,
            RunningConfiguration configuration,
            CurrentRouting currentRouting,
            HealthCheckDeduplicator sharing,
            RedundantCheckFilter checkFilter,
            FilteredChecks checks) {
        this.reachability = reachability;
        this.checkFilter = checkFilter;
        this.configuration = configuration;
        this.pacing = sharing.orWhileUp(currentRouting::minInterval);
        checks.add(this);
    }

    @Produces
    @Singleton
    static RedundantCheckFilter filter(
            CurrentRouting routing,
            TraefikReachabilityMonitor reachability,
            RoutesReportedHealthyToPeers healthyRoutes,
            ProbeEngine engine,
            HealthTracker health,
            PeerReportTracker peers) {
        RedundantCheckFilter filter = new RedundantCheckFilter(
                routing, reachability, engine, health, () -> peers.fleet().healthyRoutes(), checked -> {
                    healthyRoutes.checked(checked);
                    peers.publishSoon();
                });
        routing.copyChanges().onChange(filter::follow);
        peers.onRoutesChange(filter::onReports);
        return filter;
    }

    @Override
    public List<Stage> stages() {
        return List.of(checkFilter);
    }

    /** The filter stays when discovery is switched off, since checks that it has asked for may still be under way. */
    @Override
    public boolean isNeeded(Configuration running) {
        inUse |= running.settings().discovery().isPresent()
                || running.settings().peers().store().isPresent();
        return inUse;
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
        findings.edges(reachability.rateLimiters());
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
