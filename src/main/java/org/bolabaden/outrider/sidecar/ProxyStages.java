package org.bolabaden.outrider.sidecar;

import java.util.Optional;
import java.util.function.Supplier;
import org.bolabaden.outrider.apply.haproxy.HaproxyMetrics;
import org.bolabaden.outrider.apply.haproxy.HaproxySyncStage;
import org.bolabaden.outrider.apply.render.OutputUpdateLoop;
import org.bolabaden.outrider.apply.render.RenderMetrics;
import org.bolabaden.outrider.apply.traefik.LiveRouterPlanner;
import org.bolabaden.outrider.fleet.peers.Peers;
import org.bolabaden.outrider.fleet.traefik.TraefikMetricsExporter;
import org.bolabaden.outrider.health.sentinel.PrimaryTrackingStage;
import org.bolabaden.outrider.report.otlp.BackgroundOtlpExporter;
import org.bolabaden.outrider.report.stages.Stages;
import org.bolabaden.outrider.support.observe.EventLog;

/**
 * The stages that drive and observe HAProxy and Traefik.
 *
 * @param haproxy empty if this node drives no HAProxy
 */
record ProxyStages(
        Optional<HaproxySyncStage> haproxy,
        HaproxyHealthFeedback feedback,
        LiveRouterPlanner routerPlanner,
        TraefikMetricsExporter traefikMetrics,
        OutputUpdateLoop outputs) {

    /**
     * Makes the stages.
     *
     * @param stages returns all stages, once the wiring is complete
     */
    static ProxyStages of(
            StageContext context,
            ConfigurationStages configuration,
            HealthCheckStages checks,
            PrimaryTrackingStage primaries,
            Optional<BackgroundOtlpExporter> otlp,
            Supplier<Stages> stages) {
        primaries.adoptPools(configuration.formerPools());
        EventLog events = context.events();
        HaproxyMetrics haproxyMetrics = new HaproxyMetrics(context.meters(), plan -> {
            otlp.ifPresent(export -> export.proven(plan));
            stages.get()
                    .haproxy()
                    .flatMap(HaproxySyncStage::lastPlan)
                    .ifPresent(applied -> stages.get().healthEvents().weighed(applied, stages.get()::proxies));
        });
        HaproxyHealthFeedback feedback = new HaproxyHealthFeedback(stages, checks, haproxyMetrics);
        Optional<HaproxySyncStage> haproxy = HaproxySyncStage.of(
                context.settings(),
                events,
                new HaproxySyncStage.Listeners(haproxyMetrics, primaries::noted, feedback::onFirstSeen, feedback));
        haproxy.ifPresent(stage -> haproxyMetrics.registerUp(context.meters()));
        Runnable render = () -> stages.get().outputs().renderSoon();
        Supplier<Peers> peers = configuration.peers().known(configuration.running());
        LiveRouterPlanner routerPlanner = LiveRouterPlanner.following(
                configuration.poller().health(),
                configuration::running,
                () -> peers.get().protectedSites(),
                render,
                events);
        TraefikMetricsExporter traefikMetrics = new TraefikMetricsExporter(
                () -> configuration.settings().traefik().metrics(),
                () -> configuration.services().services().keySet(),
                events);
        OutputUpdateLoop outputs = new OutputUpdateLoop(
                OutputUpdaterFactory.outputs(
                        context.settings(),
                        haproxy,
                        render,
                        events,
                        new RenderMetrics(context.meters()),
                        haproxyMetrics,
                        routerPlanner),
                events,
                configuration.files()::await,
                plan -> haproxy.ifPresent(stage -> stage.reconcileLoop().filesWritten(plan)),
                routerPlanner);
        return new ProxyStages(haproxy, feedback, routerPlanner, traefikMetrics, outputs);
    }
}
