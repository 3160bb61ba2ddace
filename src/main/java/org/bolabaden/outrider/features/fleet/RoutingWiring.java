package org.bolabaden.outrider.features.fleet;

import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import org.bolabaden.outrider.core.haproxy.follow.HaproxyBackendDiscovery;
import org.bolabaden.outrider.core.health.drain.DrainManager;
import org.bolabaden.outrider.core.health.probe.engine.ProbeEngine;
import org.bolabaden.outrider.core.health.verdicts.BackendHealth;
import org.bolabaden.outrider.core.health.verdicts.HealthTracker;
import org.bolabaden.outrider.core.health.verdicts.JudgedCheck;
import org.bolabaden.outrider.core.sidecar.StageContext;
import org.bolabaden.outrider.features.fleet.discovery.RoutesReportedHealthyToPeers;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.TraefikReachabilityMonitor;
import org.bolabaden.outrider.features.fleet.docker.DockerContainerWatcher;
import org.bolabaden.outrider.features.fleet.peers.PeerReportTracker;
import org.bolabaden.outrider.features.fleet.reports.PendingLongPolls;
import org.bolabaden.outrider.features.fleet.routing.CurrentRouting;
import org.bolabaden.outrider.features.fleet.routing.LatestRouting;
import org.bolabaden.outrider.features.fleet.routing.RoutingDecisionLoop;
import org.bolabaden.outrider.features.fleet.routing.TurnEligibilityEvaluator;
import org.bolabaden.outrider.features.fleet.traefik.RouterWriter;
import org.bolabaden.outrider.features.fleet.traefik.TraefikPoller;
import org.bolabaden.outrider.support.observe.Topic;

/** Makes the routing's stages, and the values that it gives to the others. */
final class RoutingWiring {
    private RoutingWiring() {}

    @Produces
    @Singleton
    static LatestRouting latest() {
        return new LatestRouting();
    }

    @Produces
    @Singleton
    static PendingLongPolls waiters() {
        return new PendingLongPolls();
    }

    @Produces
    @Singleton
    static RoutesReportedHealthyToPeers healthyRoutes(PendingLongPolls waiters) {
        return new RoutesReportedHealthyToPeers(waiters::releaseAll);
    }

    @Produces
    @Singleton
    static TraefikReachabilityMonitor reachability(ProbeEngine engine) {
        return new TraefikReachabilityMonitor(() -> engine);
    }

    @Produces
    @Singleton
    static DockerContainerWatcher docker(StageContext context, TraefikPoller poller) {
        return new DockerContainerWatcher(poller::expectChange, context.events(), context.clock());
    }

    @Produces
    @Singleton
    static RoutingDecisionLoop.Inputs inputs(
            StageContext context,
            HaproxyBackendDiscovery configured,
            PeerReportTracker peers,
            DrainManager drains,
            HealthTracker health,
            RouterWriter writer,
            TraefikPoller poller,
            DockerContainerWatcher docker,
            TraefikReachabilityMonitor reachability,
            RoutesReportedHealthyToPeers healthyRoutes,
            PendingLongPolls waiters) {
        return new RoutingDecisionLoop.Inputs(
                configured::running,
                peers,
                drains::inForce,
                decided -> TurnEligibilityEvaluator.of(
                        decided,
                        backend -> health.of(backend).map(BackendHealth::verdict),
                        drains.inForce(),
                        context.clock().instant()),
                writer::caFault,
                poller,
                docker,
                reachability,
                healthyRoutes,
                waiters,
                context.httpVertx());
    }

    @Produces
    @Singleton
    static RoutingDecisionLoop loop(
            StageContext context,
            RoutingDecisionLoop.Inputs inputs,
            LatestRouting latest,
            ProbeEngine engine,
            Topic<JudgedCheck> verdicts) {
        RoutingDecisionLoop loop =
                new RoutingDecisionLoop(inputs, latest, engine::probeSoon, context.events(), context.clock());
        verdicts.onChange(loop::wake);
        return loop;
    }

    @Produces
    @Singleton
    static CurrentRouting current(RoutingDecisionLoop loop) {
        return loop.view();
    }

    @Produces
    @Singleton
    static TraefikPoller poller(
            StageContext context,
            HaproxyBackendDiscovery configured,
            RouterWriter writer,
            TraefikReachabilityMonitor reachability) {
        return new TraefikPoller(
                configured::running, writer, reachability.rateLimiters().own(), context.events());
    }
}
