package org.bolabaden.outrider.features.routing;

import io.quarkus.arc.WithCaching;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Provider;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.apply.haproxy.follow.HaproxyBackendDiscovery;
import org.bolabaden.outrider.apply.proxyfiles.ProxyFileWriter;
import org.bolabaden.outrider.apply.traefik.LiveRouterPlanner;
import org.bolabaden.outrider.config.registry.Stage;
import org.bolabaden.outrider.config.registry.load.warnings.ApiListenAddressWarning;
import org.bolabaden.outrider.config.registry.running.RegistryReloader;
import org.bolabaden.outrider.config.registry.running.RunningConfiguration;
import org.bolabaden.outrider.features.outputs.OutputFaults;
import org.bolabaden.outrider.fleet.containerhealth.RedundantCheckFilter;
import org.bolabaden.outrider.fleet.discovery.DiscoveryMetrics;
import org.bolabaden.outrider.fleet.discovery.DiscoveryStatus;
import org.bolabaden.outrider.fleet.docker.faults.AuthWarnings;
import org.bolabaden.outrider.fleet.peers.PeerLiveness;
import org.bolabaden.outrider.fleet.peers.PeerReportTracker;
import org.bolabaden.outrider.fleet.routing.RoutingDecisionLoop;
import org.bolabaden.outrider.fleet.routing.TurnEligibilityEvaluator;
import org.bolabaden.outrider.health.drain.DrainManager;
import org.bolabaden.outrider.health.probe.ProbeResult;
import org.bolabaden.outrider.health.probe.engine.ProbeEngine;
import org.bolabaden.outrider.health.verdicts.BackendHealth;
import org.bolabaden.outrider.health.verdicts.BackendVerdictChange;
import org.bolabaden.outrider.health.verdicts.HealthTracker;
import org.bolabaden.outrider.report.api.json.StatusDetails;
import org.bolabaden.outrider.report.stages.Findings;
import org.bolabaden.outrider.sidecar.CoreListener;
import org.bolabaden.outrider.sidecar.Feature;
import org.bolabaden.outrider.sidecar.StageContext;
import org.bolabaden.outrider.sidecar.StageLifecycle;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.observe.DynamicLabelMeters;
import org.bolabaden.outrider.support.observe.ScrapedSeries;

/** Decides who serves each name, from the labels of this node's containers and from the peers' reports. */
@Singleton
public record RoutingFeature(
        RunningConfiguration configuration,
        RegistryReloader reloader,
        RoutingDecisionLoop discoveryLoop,
        LiveRouterPlanner routerPlanner)
        implements Feature, CoreListener, StatusDetails {
    @Produces
    @Singleton
    static RoutingDecisionLoop loop(
            StageContext context,
            RegistryReloader registry,
            HaproxyBackendDiscovery configured,
            PeerReportTracker peers,
            DrainManager drains,
            ProxyFileWriter writer,
            HealthTracker health,
            ProbeEngine engine,
            @WithCaching Provider<LiveRouterPlanner> routers,
            @WithCaching Provider<RedundantCheckFilter> filter,
            @WithCaching Provider<StageLifecycle> lifecycle) {
        RoutingDecisionLoop.Inputs inputs = new RoutingDecisionLoop.Inputs(
                configured::running,
                peers::latestReports,
                () -> peers.ask(registry.running()),
                () -> PeerLiveness.of(peers.fleet()),
                drains::inForce,
                decided -> TurnEligibilityEvaluator.of(
                        decided,
                        backend -> health.of(backend).map(BackendHealth::verdict),
                        drains.inForce(),
                        context.clock().instant()),
                writer::caFault,
                writer,
                (snapshot, pending) -> routers.get().take(snapshot, pending),
                () -> engine,
                context.stateDirectory(),
                context.httpVertx());
        return new RoutingDecisionLoop(
                inputs,
                new RoutingDecisionLoop.Listeners(
                        () -> lifecycle.get().follow(),
                        peers::publishSoon,
                        () -> filter.get().follow(),
                        engine::probeSoon),
                context.events(),
                context.clock());
    }

    @Override
    public List<Stage> stages() {
        return List.of(
                discoveryLoop,
                new AuthWarnings(discoveryLoop::containers, discoveryLoop.poller()::running),
                new AddressGuardCheck(reloader.directory()));
    }

    @Override
    public void onVerdict(BackendVerdictChange change, Optional<ProbeResult> lastCheck) {
        discoveryLoop.wake();
    }

    @Override
    public void register(DynamicLabelMeters meters, ScrapedSeries series) {
        DiscoveryMetrics.register(discoveryLoop.view()::status, meters);
    }

    @Override
    public Optional<String> discoveryFault() {
        return discoveryLoop.view().status().fault();
    }

    @Override
    public void addTo(Findings found) {
        DiscoveryStatus discovery = discoveryLoop.view().status();
        if (routerPlanner.silence().isEmpty()) {
            discovery.fault().ifPresent(fault -> found.failure(OutputFaults.ofDiscovery(fault)));
        }
        if (configuration.settings().discovery().isPresent()) {
            found.failure(
                    CauseKind.LISTEN,
                    ApiListenAddressWarning.of(configuration.settings(), configuration.services()),
                    "the other nodes cannot reach this node's Outrider",
                    "Set api.listen in watcher.yaml to this node's private address and port,"
                            + " and restart Outrider.");
        }
        discoveryLoop.view().hopFault().ifPresent(found::failure);
        found.failure(
                CauseKind.EDGE,
                discovery.refused().stream().findFirst(),
                "a node announces a Traefik URL that is not at its own address",
                "In that node's watcher.yaml, set discovery.edge to a URL with its own address.");
    }
}
