package org.bolabaden.outrider.core.sidecar;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.inject.Singleton;
import org.bolabaden.outrider.core.config.running.RegistryMetrics;
import org.bolabaden.outrider.core.config.running.RegistryReloader;
import org.bolabaden.outrider.core.haproxy.LocalHaproxy;
import org.bolabaden.outrider.core.health.drain.DrainManager;
import org.bolabaden.outrider.core.health.outliers.OutlierDetectionStage;
import org.bolabaden.outrider.core.health.probe.engine.ProbeEngine;
import org.bolabaden.outrider.core.health.sentinel.PrimaryTrackingStage;
import org.bolabaden.outrider.core.health.verdicts.HealthTracker;
import org.bolabaden.outrider.core.plan.BackendStateMetrics;
import org.bolabaden.outrider.core.plan.LatestPlan;
import org.bolabaden.outrider.core.report.traffic.RequestCounter;
import org.bolabaden.outrider.support.observe.DynamicLabelMeters;
import org.bolabaden.outrider.support.observe.ProcessMetrics;
import org.bolabaden.outrider.support.observe.ScrapedSeries;
import org.bolabaden.outrider.support.observe.SharedPrometheusRegistry;

/** Registers the metrics of the core, and has the features register theirs. */
@Singleton
record StageMetrics(
        StageContext context,
        SharedPrometheusRegistry prometheus,
        ProbeEngine engine,
        Features features,
        RegistryReloader reloader,
        HealthTracker healthTracker,
        PrimaryTrackingStage primaryTracker,
        DrainManager drainManager,
        OutlierDetectionStage outlierStage,
        LatestPlan latestPlan,
        LocalHaproxy localHaproxy,
        RequestCounter requestCounter,
        ScrapedSeries scraped) {
    void register() {
        localHaproxy.stage().ifPresent(haproxy -> scraped.add(haproxy.series(latestPlan::expected)));
        scraped.add(new BackendStateMetrics(
                latestPlan::expected, healthTracker::snapshot, localHaproxy::proxies, context.clock()));
        scraped.add(requestCounter);
        DynamicLabelMeters sampled = new DynamicLabelMeters(context.meters());
        primaryTracker.metrics().register(sampled);
        context.events().counts().register(sampled);
        if (!context.settings().haproxy().observed()) {
            outlierStage.register(sampled);
        }
        ProcessMetrics.register(sampled);
        features.all().forEach(feature -> feature.register(sampled, scraped));
        prometheus.sample(sampled);
        registerLasting(context.meters());
    }

    /** Registers the meters that always exist. */
    private void registerLasting(MeterRegistry meters) {
        RegistryMetrics.register(reloader, meters);
        Gauge.builder(
                        "outrider.isolated",
                        healthTracker,
                        health -> health.isolation().isPresent() ? 1 : 0)
                .description("1 while this node seems to be isolated from all other nodes.")
                .register(meters);
        Gauge.builder(
                        "outrider.drains",
                        drainManager,
                        drains -> drains.inForce().all().size())
                .description("Drains in force.")
                .register(meters);
        FunctionCounter.builder(
                        "outrider.probes.postponed",
                        engine,
                        now -> now.statistics().postponed())
                .description("Health checks postponed for lack of a file descriptor or a process.")
                .register(meters);
    }
}
