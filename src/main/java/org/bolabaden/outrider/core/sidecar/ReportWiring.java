package org.bolabaden.outrider.core.sidecar;

import io.quarkus.arc.All;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.util.List;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.haproxy.HaproxySyncStage;
import org.bolabaden.outrider.core.haproxy.LocalHaproxy;
import org.bolabaden.outrider.core.haproxy.traffic.DryRunObserver;
import org.bolabaden.outrider.core.health.outliers.OutlierDetectionStage;
import org.bolabaden.outrider.core.report.history.History;
import org.bolabaden.outrider.core.report.history.HistorySampler;
import org.bolabaden.outrider.core.report.overview.LatestOverview;
import org.bolabaden.outrider.core.report.overview.OverviewAmendment;
import org.bolabaden.outrider.core.report.stages.NodeStateCollector;
import org.bolabaden.outrider.core.report.stages.OverviewStage;
import org.bolabaden.outrider.core.report.traffic.EdgeRequests;
import org.bolabaden.outrider.core.report.traffic.HealthCheckCounter;
import org.bolabaden.outrider.core.report.traffic.RequestCounter;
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
            History history,
            @All List<OverviewAmendment> amendments,
            NodeStateCollector collector,
            Features features,
            StageLifecycle lifecycle) {
        return new OverviewStage(
                () -> collector.read(features.all(), lifecycle::causes),
                amendments,
                history::dated,
                published,
                context.events());
    }

    @Produces
    @Singleton
    static History history(StageContext context, LocalHaproxy haproxy) {
        return new History(
                context.stateDirectory(),
                context.settings().node().value(),
                haproxy.stage().map(HaproxySyncStage::observer).orElseGet(DryRunObserver::new),
                context.events(),
                context.clock());
    }

    @Produces
    @Singleton
    static HistorySampler sampler(
            StageContext context,
            History history,
            OverviewStage overview,
            OutlierDetectionStage outliers,
            RequestCounter requests) {
        return new HistorySampler(
                history,
                () -> overview.judge().sample(outliers::responseMicros, outliers::responseTotal),
                requests::traffic,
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
