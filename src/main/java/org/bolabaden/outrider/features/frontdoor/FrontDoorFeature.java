package org.bolabaden.outrider.features.frontdoor;

import io.vertx.core.WorkerExecutor;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import org.bolabaden.outrider.apply.haproxy.HaproxyFrontends;
import org.bolabaden.outrider.apply.haproxy.LocalHaproxy;
import org.bolabaden.outrider.apply.render.OutputUpdateLoop;
import org.bolabaden.outrider.config.registry.Stage;
import org.bolabaden.outrider.fleet.peers.NodeReportSection;
import org.bolabaden.outrider.fleet.peers.PeerReportTracker;
import org.bolabaden.outrider.fleet.routing.RoutingDecisionLoop;
import org.bolabaden.outrider.fleet.traefik.TraefikMetricsExporter;
import org.bolabaden.outrider.health.outliers.OutlierDetectionStage;
import org.bolabaden.outrider.health.probe.engine.ProbeEngine;
import org.bolabaden.outrider.health.verdicts.BackendHealth;
import org.bolabaden.outrider.health.verdicts.HealthTracker;
import org.bolabaden.outrider.plan.LatestPlan;
import org.bolabaden.outrider.report.frontdoor.FrontDoorStage;
import org.bolabaden.outrider.report.frontdoor.HealthRecheckOnCertificateChange;
import org.bolabaden.outrider.report.frontdoor.MissingDnsRecordCheck;
import org.bolabaden.outrider.report.frontdoor.ProxyCertificateInventory;
import org.bolabaden.outrider.report.frontdoor.RequestPathMonitor;
import org.bolabaden.outrider.report.history.HistoryRecordingStage;
import org.bolabaden.outrider.report.stages.Findings;
import org.bolabaden.outrider.report.stages.OverviewStage;
import org.bolabaden.outrider.report.stages.ServiceOverview;
import org.bolabaden.outrider.report.traffic.HealthCheckCounter;
import org.bolabaden.outrider.sidecar.Feature;
import org.bolabaden.outrider.sidecar.StageContext;
import org.bolabaden.outrider.support.names.SiteNameLookup;
import org.bolabaden.outrider.support.observe.DynamicLabelMeters;
import org.bolabaden.outrider.support.observe.ReportSection;
import org.bolabaden.outrider.support.observe.ScrapedSeries;

/** Checks that this node's proxies serve each name, and finds the step at which a client would fail. */
@Singleton
public record FrontDoorFeature(
        RequestPathFaultCollector paths, FrontDoorStage frontDoor, LocalContainerFaults containerFaults)
        implements Feature {
    @Produces
    @Singleton
    static FrontDoorStage stage(
            StageContext context,
            LatestPlan plans,
            RoutingDecisionLoop discovery,
            OutputUpdateLoop outputs,
            LocalHaproxy haproxy,
            ProxyCertificateInventory served,
            HealthTracker health,
            ProbeEngine engine,
            TraefikMetricsExporter traefik,
            HealthCheckCounter counter,
            OutlierDetectionStage outliers,
            HistoryRecordingStage history,
            OverviewStage overview,
            PeerReportTracker peers) {
        WorkerExecutor resolving = context.vertx().createSharedWorkerExecutor("name-lookups", 2);
        return new FrontDoorStage(
                new FrontDoorStage.Inputs(
                        plans::get,
                        outputs::statuses,
                        discovery.poller(),
                        () -> haproxy.actual().isPresent(),
                        discovery.healthyRoutes()::misrouted,
                        discovery::labelFaults,
                        new MissingDnsRecordCheck(
                                SiteNameLookup.ofTheMachine(),
                                lookup -> resolving.executeBlocking(Executors.callable(lookup), false),
                                overview::judgeSoon)),
                served,
                new HealthRecheckOnCertificateChange.Inputs(
                        discovery::watched,
                        backend -> health.of(backend).flatMap(BackendHealth::last),
                        engine::probeOnce,
                        engine::doubt),
                new RequestPathMonitor.Inputs(
                        haproxy.stage().map(stage -> new HaproxyFrontends(stage, context.settings())),
                        traefik,
                        counter,
                        outliers::errors,
                        () -> history.openCauses().stream()
                                .flatMap(cause -> cause.down().stream())
                                .collect(Collectors.toSet()),
                        overview::judgeSoon,
                        peers::publishSoon),
                context.events());
    }

    @Produces
    @Singleton
    static ServiceOverview.RequestPaths requestPaths(FrontDoorStage stage) {
        return stage::observations;
    }

    @Override
    public List<Stage> stages() {
        return List.of(frontDoor);
    }

    @Override
    public void register(DynamicLabelMeters meters, ScrapedSeries series) {
        frontDoor.register(meters);
    }

    @Override
    public void addTo(Findings findings) {
        paths.addTo(findings);
    }

    @Override
    public Optional<ReportSection> reportSection() {
        return NodeReportSection.of(
                report -> report.at(frontDoor.ownAddresses()).withFaults(containerFaults.all()));
    }
}
