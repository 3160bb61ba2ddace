package org.bolabaden.outrider.sidecar;

import io.quarkus.arc.All;
import io.quarkus.arc.WithCaching;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Provider;
import jakarta.inject.Singleton;
import java.util.List;
import org.bolabaden.outrider.apply.haproxy.HaproxySyncStage;
import org.bolabaden.outrider.apply.haproxy.LocalHaproxy;
import org.bolabaden.outrider.apply.haproxy.traffic.DryRunObserver;
import org.bolabaden.outrider.config.registry.running.RunningConfiguration;
import org.bolabaden.outrider.health.outliers.OutlierDetectionStage;
import org.bolabaden.outrider.report.history.HistoryRecordingStage;
import org.bolabaden.outrider.report.overview.LatestOverview;
import org.bolabaden.outrider.report.overview.OverviewAmendment;
import org.bolabaden.outrider.report.stages.NodeStateCollector;
import org.bolabaden.outrider.report.stages.OverviewStage;
import org.bolabaden.outrider.report.traffic.EdgeRequests;
import org.bolabaden.outrider.report.traffic.HealthCheckCounter;
import org.bolabaden.outrider.report.traffic.RequestCounter;
import org.bolabaden.outrider.support.observe.ScrapedSeries;

/** Makes the stages that tell what the core has seen: the overview, the history and the counts of requests. */
final class ReportWiring {
    private ReportWiring() {}

    @Produces
    @Singleton
    static LatestOverview published() {
        return new LatestOverview();
    }

    @Produces
    @Singleton
    static ScrapedSeries series() {
        return new ScrapedSeries();
    }

    @Produces
    @Singleton
    static OverviewStage overview(
            StageContext context,
            LatestOverview published,
            HistoryRecordingStage history,
            @All List<OverviewAmendment> amendments,
            @WithCaching Provider<NodeStateCollector> collector,
            @WithCaching Provider<Features> features,
            @WithCaching Provider<StageLifecycle> lifecycle) {
        return new OverviewStage(
                () -> collector.get().read(features.get().all(), lifecycle.get()::causes),
                amendments,
                history::dated,
                published,
                context.events());
    }

    @Produces
    @Singleton
    static HistoryRecordingStage history(
            StageContext context,
            LocalHaproxy haproxy,
            OutlierDetectionStage outliers,
            RequestCounter requests,
            @WithCaching Provider<OverviewStage> overview) {
        return new HistoryRecordingStage(
                context.stateDirectory(),
                context.settings().node().value(),
                () -> overview.get().judge().sample(outliers::responseMicros, outliers::responseTotal),
                requests::traffic,
                haproxy.stage().map(HaproxySyncStage::observer).orElseGet(DryRunObserver::new),
                context.events(),
                context.clock());
    }

    @Produces
    @Singleton
    static RequestCounter requests(
            RunningConfiguration configuration, LocalHaproxy haproxy, EdgeRequests edge, HealthCheckCounter checks) {
        return new RequestCounter(new RequestCounter.Inputs(
                configuration::services, haproxy.stage().map(HaproxySyncStage::requests), edge, checks));
    }
}
