package org.bolabaden.outrider.features.frontdoor;

import io.vertx.core.WorkerExecutor;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.haproxy.HaproxyFrontends;
import org.bolabaden.outrider.core.haproxy.LocalHaproxy;
import org.bolabaden.outrider.core.health.outliers.OutlierDetectionStage;
import org.bolabaden.outrider.core.health.probe.engine.ProbeEngine;
import org.bolabaden.outrider.core.health.verdicts.BackendHealth;
import org.bolabaden.outrider.core.health.verdicts.HealthTracker;
import org.bolabaden.outrider.core.plan.LatestPlan;
import org.bolabaden.outrider.core.report.history.History;
import org.bolabaden.outrider.core.report.overview.LatestOverview;
import org.bolabaden.outrider.core.report.stages.Findings;
import org.bolabaden.outrider.core.report.stages.ServiceOverview;
import org.bolabaden.outrider.core.report.traffic.HealthCheckCounter;
import org.bolabaden.outrider.core.sidecar.Feature;
import org.bolabaden.outrider.core.sidecar.StageContext;
import org.bolabaden.outrider.features.certificates.served.ProxyCertificateInventory;
import org.bolabaden.outrider.features.fleet.OwnAddressWatch;
import org.bolabaden.outrider.features.fleet.discovery.RoutesReportedHealthyToPeers;
import org.bolabaden.outrider.features.fleet.peers.NodeReportSection;
import org.bolabaden.outrider.features.fleet.peers.PeerReportTracker;
import org.bolabaden.outrider.features.fleet.routing.CurrentRouting;
import org.bolabaden.outrider.features.fleet.traefik.TraefikMetricsExporter;
import org.bolabaden.outrider.features.fleet.traefik.TraefikPoller;
import org.bolabaden.outrider.features.frontdoor.checks.FrontDoorStage;
import org.bolabaden.outrider.features.frontdoor.checks.HealthRecheckOnCertificateChange;
import org.bolabaden.outrider.features.frontdoor.checks.MissingDnsRecordCheck;
import org.bolabaden.outrider.features.frontdoor.checks.RequestPathMonitor;
import org.bolabaden.outrider.features.outputs.render.OutputUpdateLoop;
import org.bolabaden.outrider.support.names.SiteNameLookup;
import org.bolabaden.outrider.support.observe.DynamicLabelMeters;
import org.bolabaden.outrider.support.observe.ScrapedSeries;

/** Checks that this node's proxies serve each name, and finds the step at which a client would fail. */
@Singleton
public record FrontDoorFeature(
        OwnAddressInput address, DeadNodeDnsRemedy dnsRemedy, RequestPathFaultCollector paths, FrontDoorStage frontDoor)
        implements Feature {
    @Produces
    @Singleton
    static FrontDoorStage stage(
            StageContext context,
            LatestPlan plans,
            CurrentRouting currentRouting,
            OutputUpdateLoop outputs,
            LocalHaproxy haproxy,
            ProxyCertificateInventory served,
            HealthTracker health,
            ProbeEngine engine,
            TraefikMetricsExporter traefik,
            HealthCheckCounter counter,
            OutlierDetectionStage outliers,
            History history,
            LatestOverview overview,
            TraefikPoller poller,
            RoutesReportedHealthyToPeers healthyRoutes,
            PeerReportTracker peers) {
        WorkerExecutor resolving = context.vertx().createSharedWorkerExecutor("name-lookups", 2);
        FrontDoorStage stage = new FrontDoorStage(
                new FrontDoorStage.Inputs(
                        plans::get,
                        outputs::statuses,
                        poller,
                        () -> haproxy.actual().isPresent(),
                        healthyRoutes::misrouted,
                        currentRouting::labelFaults,
                        new MissingDnsRecordCheck(
                                SiteNameLookup.ofTheMachine(),
                                lookup -> resolving.executeBlocking(Executors.callable(lookup), false),
                                overview.outdated::fire)),
                served,
                new HealthRecheckOnCertificateChange.Inputs(
                        currentRouting::watched,
                        backend -> health.of(backend).flatMap(BackendHealth::last),
                        engine::probeOnce,
                        engine::doubt),
                new RequestPathMonitor.Inputs(
                        haproxy.stage().map(sync -> new HaproxyFrontends(sync, context.settings())),
                        traefik,
                        counter,
                        outliers::errors,
                        () -> history.openCauses().stream()
                                .flatMap(cause -> cause.down().stream())
                                .collect(Collectors.toSet()),
                        overview.outdated::fire,
                        peers::publishSoon),
                context.events());
        stage.reads(plans, currentRouting, outputs.changes(), haproxy, poller.changes(), traefik::onChange);
        return stage;
    }

    @Produces
    @Singleton
    static ServiceOverview.RequestPaths requestPaths(FrontDoorStage stage) {
        return stage::observations;
    }

    @Override
    public List<Stage> stages() {
        return List.of(frontDoor, new OwnAddressWatch(address::read));
    }

    @Override
    public void register(DynamicLabelMeters meters, ScrapedSeries series) {
        frontDoor.register(meters);
    }

    @Override
    public void addTo(Findings findings) {
        paths.addTo(findings);
        findings.nodeRemedy(dnsRemedy::of);
    }

    @Produces
    @Singleton
    static NodeReportSection section(FrontDoorStage stage, LocalContainerFaults faults) {
        return report -> report.at(stage.ownAddresses()).withFaults(faults.all());
    }
}
