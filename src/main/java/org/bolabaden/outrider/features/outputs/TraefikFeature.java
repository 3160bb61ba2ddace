package org.bolabaden.outrider.features.outputs;

import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.health.probe.ProbeRequestCountExchange;
import org.bolabaden.outrider.core.health.verdicts.HealthTracker;
import org.bolabaden.outrider.core.report.overview.OverviewInput;
import org.bolabaden.outrider.core.report.stages.ProxyWatch;
import org.bolabaden.outrider.core.report.traffic.EdgeRequests;
import org.bolabaden.outrider.core.sidecar.Feature;
import org.bolabaden.outrider.core.sidecar.StageContext;
import org.bolabaden.outrider.features.fleet.peers.NodeReportSection;
import org.bolabaden.outrider.features.fleet.peers.PeerReportTracker;
import org.bolabaden.outrider.features.fleet.peers.Peers;
import org.bolabaden.outrider.features.fleet.routing.CurrentRouting;
import org.bolabaden.outrider.features.fleet.traefik.TraefikMetricsExporter;
import org.bolabaden.outrider.features.fleet.traefik.TraefikPoller;
import org.bolabaden.outrider.features.fleet.traffic.TraefikRequests;
import org.bolabaden.outrider.features.outputs.proxyfiles.ProxyFileWriter;
import org.bolabaden.outrider.features.outputs.traefik.LiveRouterPlanner;
import org.bolabaden.outrider.features.outputs.traefik.SitesProtectedByPeers;
import org.bolabaden.outrider.support.observe.DynamicLabelMeters;
import org.bolabaden.outrider.support.observe.ScrapedSeries;

/** Reads the routers and the metrics of this node's Traefik, and writes the small files beside its outputs. */
@Singleton
public record TraefikFeature(
        ProxyFileWriter writer,
        TraefikPoller poller,
        LiveRouterPlanner routerPlanner,
        TraefikMetricsExporter traefikMetrics)
        implements Feature, ProxyWatch.Watched {
    @Produces
    @Singleton
    static ProxyFileWriter files(StageContext context) {
        return new ProxyFileWriter(context.events());
    }

    @Produces
    @Singleton
    static LiveRouterPlanner routers(
            StageContext context, CurrentRouting routing, TraefikPoller poller, PeerReportTracker peers) {
        Supplier<Peers> known = peers.known(routing.running());
        LiveRouterPlanner routers = LiveRouterPlanner.following(
                poller.health(),
                routing::running,
                () -> new SitesProtectedByPeers(known.get().protectedSites()),
                context.events());
        poller.planBy(routers::take);
        return routers;
    }

    @Produces
    @Singleton
    static TraefikMetricsExporter metrics(StageContext context, RunningConfiguration running) {
        return new TraefikMetricsExporter(
                () -> running.settings().traefik().metrics(),
                () -> running.services().services().keySet(),
                context.events());
    }

    @Produces
    @Singleton
    static EdgeRequests requests(
            TraefikMetricsExporter metrics,
            TraefikPoller poller,
            ProbeRequestCountExchange checks,
            HealthTracker health) {
        return new TraefikRequests(metrics, poller, checks, health);
    }

    @Override
    public List<Stage> stages() {
        return List.of(writer, poller, traefikMetrics);
    }

    @Override
    public void register(DynamicLabelMeters meters, ScrapedSeries series) {
        traefikMetrics.register(meters);
        series.add(traefikMetrics);
    }

    @Produces
    @Singleton
    static NodeReportSection section(LiveRouterPlanner routers) {
        return report -> report.withProtectedSites(routers.protectedSites());
    }

    @Override
    public String proxy() {
        return OverviewInput.TRAEFIK;
    }

    @Override
    public Optional<String> deadReason() {
        return routerPlanner.silence();
    }
}
