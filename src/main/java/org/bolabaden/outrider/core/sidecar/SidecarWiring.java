package org.bolabaden.outrider.core.sidecar;

import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.arc.All;
import io.smallrye.common.annotation.Identifier;
import io.vertx.core.Vertx;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.config.load.RegistryWatcher;
import org.bolabaden.outrider.core.config.running.SecretFileWarnings;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.haproxy.HaproxySyncStage;
import org.bolabaden.outrider.core.health.outliers.OutlierDetectionStage;
import org.bolabaden.outrider.core.health.probe.engine.ProbeEngine;
import org.bolabaden.outrider.core.health.sentinel.PrimaryTrackingStage;
import org.bolabaden.outrider.core.plan.HealthEventReporter;
import org.bolabaden.outrider.core.report.history.History;
import org.bolabaden.outrider.core.report.history.HistorySampler;
import org.bolabaden.outrider.core.report.stages.OverviewStage;
import org.bolabaden.outrider.core.report.statuspage.PublicStatusServer;
import org.bolabaden.outrider.support.events.EventJson;
import org.bolabaden.outrider.support.events.EventLog;
import org.bolabaden.outrider.support.events.LibraryLogEventBridge;
import org.bolabaden.outrider.support.events.RotatingEventLogFile;
import org.bolabaden.outrider.support.observe.SidecarStart;
import org.bolabaden.outrider.support.observe.ThreadHealth;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/**
 * Makes what all stages need, and puts the core's stages and the features' in order for {@link StageLifecycle}. It decides
 * nothing. Quarkus makes each stage once, after those that it has injected. None is given a later one.
 */
final class SidecarWiring {
    private SidecarWiring() {}

    @Produces
    @Singleton
    static SidecarLaunchInputs launch() {
        return SidecarLaunchInputs.current();
    }

    @Produces
    @Singleton
    static SidecarStart start(@ConfigProperty(name = "quarkus.application.version") String version) {
        return new SidecarStart(version, Instant.now());
    }

    @Produces
    @Singleton
    static EventLog events(SidecarLaunchInputs launch) {
        NodeSettings settings = launch.settings;
        NodeSettings.Events desired = settings.events();
        EventLog events = new EventLog(
                new EventJson(settings.node().value()),
                Clock.systemUTC(),
                System.out,
                launch.logLine,
                desired.file().map(path -> new RotatingEventLogFile(path, desired.maxSize(), desired.keep())));
        if (settings.haproxy().observed()) {
            events.beginDryRun();
        }
        LibraryLogEventBridge.replaceStandardError(events);
        return events;
    }

    /** The witnesses are asked for here, so that they also see the faults that the start finds. */
    @Produces
    @Singleton
    static StageContext context(
            SidecarLaunchInputs launch,
            EventLog events,
            MeterRegistry meters,
            @Identifier(BackgroundVertxProducer.NAME) Vertx vertx,
            Vertx httpVertx,
            @All List<Feature.Witness> witnesses) {
        return new StageContext(launch.settings, Clock.systemUTC(), events, meters, vertx, httpVertx);
    }

    @Produces
    @Singleton
    static ThreadHealth threads(ProbeEngine engine, StageLifecycle lifecycle) {
        return new ThreadHealth(lifecycle::heartbeats, () -> engine.statistics().isChecking());
    }

    /** Returns the stages in the order in which they start. They stop in reverse, so each comes after those that it needs until it stops. */
    @Produces
    @Singleton
    static StageLifecycle.Order order(
            StageContext context,
            Features features,
            HaproxyStages haproxy,
            HealthCheckStages checks,
            HealthEventReporter healthEvents,
            PrimaryTrackingStage primaries,
            OutlierDetectionStage outliers,
            RegistryWatcher watcher,
            History history,
            HistorySampler sampler,
            OverviewStage overview) {
        Vertx vertx = context.vertx();
        HeapTrimmer heap = HeapTrimmer.ofThisProcess();
        YoungGenerationSizer young = YoungGenerationSizer.ofThisProcess();
        List<Stage> all = new ArrayList<>(features.stages(true).toList());
        all.addAll(List.of(young, PeriodicTask.shrinkYoung(vertx, young), heap, PeriodicTask.trimHeap(vertx, heap)));
        all.add(new FullCollectionLimit());
        haproxy.applier().ifPresent(all::add);
        all.addAll(List.of(checks.health, healthEvents, primaries, haproxy.feedback()));
        all.addAll(checks.filters());
        haproxy.following().ifPresent(all::add);
        all.addAll(checks.checkers());
        haproxy.applier().map(HaproxySyncStage::passiveChecks).ifPresent(all::add);
        all.add(outliers);
        features.stages(false).forEach(all::add);
        all.add(PeriodicTask.retry(vertx, context.events()));
        all.add(new SecretFileWarnings(context.stateDirectory(), context.events()));
        all.addAll(List.of(watcher, sampler, overview));
        all.add(new PublicStatusServer(context.httpVertx(), history, context.events()));
        return new StageLifecycle.Order(all);
    }
}
