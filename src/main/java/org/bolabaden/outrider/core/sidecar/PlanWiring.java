package org.bolabaden.outrider.core.sidecar;

import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.util.Optional;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.haproxy.HaproxyMetrics;
import org.bolabaden.outrider.core.haproxy.HaproxySyncStage;
import org.bolabaden.outrider.core.haproxy.LocalHaproxy;
import org.bolabaden.outrider.core.health.drain.DrainManager;
import org.bolabaden.outrider.core.health.outliers.EdgeResponses;
import org.bolabaden.outrider.core.health.outliers.OutlierDetectionStage;
import org.bolabaden.outrider.core.health.sentinel.PrimaryTrackingStage;
import org.bolabaden.outrider.core.health.sentinel.sessions.SentinelConnector;
import org.bolabaden.outrider.core.health.verdicts.HealthTracker;
import org.bolabaden.outrider.core.health.verdicts.JudgedCheck;
import org.bolabaden.outrider.core.health.weights.PoolBalancingConfig;
import org.bolabaden.outrider.core.plan.HealthEventReporter;
import org.bolabaden.outrider.core.plan.LatestPlan;
import org.bolabaden.outrider.core.plan.PlannerThread;
import org.bolabaden.outrider.core.plan.Routing;
import org.bolabaden.outrider.support.observe.Topic;
import org.eclipse.microprofile.reactive.messaging.spi.Connector;

/** Makes the stages between the verdicts and HAProxy: the primaries, the weights, the planner and the runtime socket. */
final class PlanWiring {
    private PlanWiring() {}

    @Produces
    @Singleton
    static LatestPlan plans() {
        return new LatestPlan();
    }

    @Produces
    @Singleton
    static PlannerThread planner(StageContext context) {
        return new PlannerThread(context.events());
    }

    @Produces
    @Singleton
    static Topic<JudgedCheck> verdicts() {
        return new Topic<>();
    }

    @Produces
    @Singleton
    static HealthEventReporter healthEvents(
            StageContext context,
            RunningConfiguration configuration,
            Routing routing,
            DrainManager drains,
            HealthTracker health,
            Topic<JudgedCheck> verdicts) {
        HealthEventReporter reporter = new HealthEventReporter(
                context.events(), configuration::services, drains::inForce, routing::ended, health, context.clock());
        verdicts.subscribe(judged -> reporter.changed(judged.change()));
        return reporter;
    }

    @Produces
    @Singleton
    static PrimaryTrackingStage primaries(
            StageContext context,
            @Connector("redis-sentinel") SentinelConnector sentinels,
            HealthCheckStages checks,
            PlannerThread planner) {
        return new PrimaryTrackingStage(
                sentinels,
                context.stateDirectory(),
                checks.addresses,
                planner::replan,
                context.events(),
                context.clock());
    }

    @Produces
    @Singleton
    static OutlierDetectionStage outliers(
            StageContext context,
            HealthCheckStages checks,
            LatestPlan plans,
            PlannerThread planner,
            LocalHaproxy haproxy,
            EdgeResponses edge,
            HaproxyHealthFeedback feedback) {
        OutlierDetectionStage outliers = new OutlierDetectionStage(
                new OutlierDetectionStage.Inputs(
                        plans::plan,
                        checks.health,
                        service -> haproxy.stage()
                                .map(stage -> stage.balancing(service))
                                .orElse(PoolBalancingConfig.BY_REGISTRY),
                        () -> haproxy.stage().flatMap(HaproxySyncStage::responses),
                        edge::ofServices,
                        edge::readSoon,
                        edge::routers,
                        edge::ofRouters,
                        edge::unlikeAccessControl,
                        edge.fullCopies(),
                        checks::probeOnce),
                context.stateDirectory(),
                planner::replan,
                context.events());
        outliers.reads(plans, haproxy, edge, checks.health.busyChanges());
        feedback.counted.onChange(() -> {
            outliers.onHaproxyRead();
            checks.markDowns.refusingLoad(outliers.refusingLoad());
            haproxy.stage()
                    .flatMap(HaproxySyncStage::responses)
                    .ifPresent(counts -> checks.markDowns.counted(counts).forEach(checks.engine::probeSoon));
        });
        return outliers;
    }

    @Produces
    @Singleton
    static HaproxyMetrics haproxyMetrics(StageContext context, LatestPlan plans) {
        return new HaproxyMetrics(context.meters(), plans.applied::publish);
    }

    @Produces
    @Singleton
    static LocalHaproxy haproxy(
            StageContext context,
            HaproxyMetrics metrics,
            PrimaryTrackingStage primaries,
            HaproxyHealthFeedback feedback) {
        Optional<HaproxySyncStage> stage = HaproxySyncStage.of(
                context.settings(),
                context.events(),
                new HaproxySyncStage.Listeners(metrics, primaries::noted, feedback::onFirstSeen, feedback));
        stage.ifPresent(_ -> metrics.registerUp(context.meters()));
        return new LocalHaproxy(stage, feedback.firstContact);
    }
}
