package org.bolabaden.outrider.sidecar;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.apply.certificates.order.CertificateOrderingStage;
import org.bolabaden.outrider.config.distribution.RegistrySyncMetrics;
import org.bolabaden.outrider.config.registry.running.RegistryMetrics;
import org.bolabaden.outrider.fleet.discovery.DiscoveryMetrics;
import org.bolabaden.outrider.fleet.traefik.TraefikMetricsExporter;
import org.bolabaden.outrider.health.probe.engine.ProbeEngine;
import org.bolabaden.outrider.plan.BackendStateMetrics;
import org.bolabaden.outrider.report.notify.AlertGauges;
import org.bolabaden.outrider.report.overview.LatestOverview;
import org.bolabaden.outrider.report.stages.Stages;
import org.bolabaden.outrider.support.observe.DynamicLabelMeters;
import org.bolabaden.outrider.support.observe.MetricsWriter;
import org.bolabaden.outrider.support.observe.ProcessMetrics;

/** Registers the metrics of the stages. */
final class StageMetrics {
    private StageMetrics() {}

    /**
     * Returns the metric series of backends and services. They are too many to keep as meters, so they are written at
     * each scrape.
     */
    static List<MetricsWriter.Source> series(Stages stages, TraefikMetricsExporter traefik) {
        return Stream.concat(
                        stages.haproxy().stream().map(haproxy -> haproxy.series(stages::plan)),
                        Stream.of(
                                new BackendStateMetrics(
                                        stages::plan, stages.health()::snapshot, stages::proxies, Clock.systemUTC()),
                                stages.requests(),
                                traefik))
                .toList();
    }

    /** Registers and returns the metrics whose series appear and disappear at run time, such as one for each peer. */
    static DynamicLabelMeters sampled(
            Stages stages,
            TraefikMetricsExporter traefik,
            CertificateOrderingStage orders,
            LatestOverview overview,
            MeterRegistry registry) {
        DynamicLabelMeters meters = new DynamicLabelMeters(registry);
        stages.primaries().metrics().register(meters);
        stages.peers().register(meters, () -> stages.services().files(), stages.checkDeduplicator());
        stages.events().counts().register(meters);
        traefik.register(meters);
        orders.register(meters);
        AlertGauges.register(overview, meters);
        stages.edgeCertificates().register(meters);
        if (!stages.settings().haproxy().observed()) {
            stages.outliers().register(meters);
        }
        stages.frontDoor().register(meters);
        DiscoveryMetrics.register(stages.discovery().view()::status, meters);
        RegistrySyncMetrics.register(stages.registry(), stages.distribution(), meters);
        ProcessMetrics.register(meters);
        return meters;
    }

    /** Registers the meters that always exist. */
    static void register(Stages stages, ProbeEngine engine, MeterRegistry meters) {
        RegistryMetrics.register(stages.registry(), meters);
        Gauge.builder(
                        "outrider.isolated",
                        stages.health(),
                        health -> health.isolation().isPresent() ? 1 : 0)
                .description("1 while this node seems to be isolated from all other nodes.")
                .register(meters);
        Gauge.builder(
                        "outrider.drains",
                        stages.drains(),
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
