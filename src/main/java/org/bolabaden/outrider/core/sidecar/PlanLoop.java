package org.bolabaden.outrider.core.sidecar;

import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.haproxy.HaproxySyncStage;
import org.bolabaden.outrider.core.haproxy.LocalHaproxy;
import org.bolabaden.outrider.core.health.drain.DrainManager;
import org.bolabaden.outrider.core.health.outliers.OutlierDetectionStage;
import org.bolabaden.outrider.core.health.sentinel.PrimaryTrackingStage;
import org.bolabaden.outrider.core.operate.ProxyFiles;
import org.bolabaden.outrider.core.plan.BackendsReceivingTraffic;
import org.bolabaden.outrider.core.plan.HealthEventReporter;
import org.bolabaden.outrider.core.plan.LatestPlan;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.PlanToApply;
import org.bolabaden.outrider.core.plan.Planner;
import org.bolabaden.outrider.core.plan.PlannerThread;
import org.bolabaden.outrider.core.plan.ReplanRequest;
import org.bolabaden.outrider.core.plan.Routing;
import org.bolabaden.outrider.core.plan.ServicePlan;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * The planning stage: makes a plan for each burst of changes, and publishes it on the {@link PlanChannel}.
 *
 * <p>A plan tells when, if nothing else happens, another could be due; {@link PlannerThread} makes it then.
 */
@Singleton
final class PlanLoop {
    private static final Duration FOR_THE_LAST_PLAN = Duration.ofSeconds(2);

    private final PlanChannel plans;
    private final HealthEventReporter healthEvents;
    private final PlannerThread planner;
    private final LatestPlan latestPlan;
    private final LocalHaproxy localHaproxy;
    private final ProxyFiles proxyFiles;
    private final Planner decider;
    // The files can lag behind the plans, so this stays true once any plan has lowered a weight.
    private volatile boolean hasLowered;

    PlanLoop(
            PlanChannel plans,
            Routing routing,
            PrimaryTrackingStage primaryTracker,
            DrainManager drainManager,
            OutlierDetectionStage outlierStage,
            PlannerThread planner,
            LatestPlan latestPlan,
            LocalHaproxy localHaproxy,
            ProxyFiles proxyFiles,
            HealthEventReporter healthEvents,
            HealthCheckStages checks) {
        this.plans = plans;
        this.planner = planner;
        this.latestPlan = latestPlan;
        this.localHaproxy = localHaproxy;
        this.proxyFiles = proxyFiles;
        this.healthEvents = healthEvents;
        latestPlan.applied.onChange(() -> localHaproxy
                .stage()
                .flatMap(HaproxySyncStage::lastPlan)
                .ifPresent(applied -> healthEvents.weighed(applied, localHaproxy::proxies)));
        this.decider = new Planner(
                new Planner.Sources(
                        latestPlan::begin,
                        routing::forPlan,
                        checks.health,
                        primaryTracker::primaries,
                        drainManager::settle,
                        healthEvents::settle,
                        outlierStage::outliers,
                        () -> localHaproxy
                                .stage()
                                .map(haproxy -> Stream.of(haproxy.leftToHaproxy(), checks.markDowns.sharingAFault())
                                        .flatMap(Set::stream)
                                        .collect(Collectors.toSet()))
                                .orElse(Set.of())),
                InstantSource.system());
    }

    void plan(ReplanRequest request) {
        Planner.Made made = decider.make(request.time(), request.at());
        planner.replanAt(made.again());
        PlanToApply update = made.update();

        if (update.byTime() && latestPlan.get().filter(update::sameAs).isPresent()) {
            // A plan that only the passing of time caused, and that changes nothing, is not sent to the appliers.
            return;
        }
        latestPlan.made.publish(update);
        healthEvents.planned(update.plan());
        if (localHaproxy.actual().isEmpty()) {
            // A HAProxy that answers has its weights reported when it has taken them.
            healthEvents.weighed(update.plan(), () -> BackendsReceivingTraffic.SILENT);
        }
        plans.publish(update);
        latestPlan.set(update);
        if (update.plan().services().values().stream().anyMatch(ServicePlan::hasLoweredWeight)) {
            hasLowered = true;
        }
    }

    /**
     * Publishes a last plan without lowered weights, which nothing would raise again. The planner's thread must have
     * ended.
     */
    void giveWeightsBack() {
        PlanToApply last = latestPlan.get().orElse(null);
        if (last == null || !hasLowered) {
            return;
        }
        Plan full = last.plan().atFullWeights(latestPlan.begin());
        plans.publish(new PlanToApply(full, last.running(), last.undecided(), false, Instant.now(), System.nanoTime()));
        Deadline deadline = Deadline.after(FOR_THE_LAST_PLAN);
        while (!deadline.hasPassed()
                && localHaproxy
                        .stage()
                        .flatMap(HaproxySyncStage::lastPlan)
                        .filter(sent -> sent.sequence() < full.sequence())
                        .isPresent()) {
            LockSupport.parkNanos(5_000_000);
        }
        proxyFiles.render(false, FOR_THE_LAST_PLAN);
    }
}
