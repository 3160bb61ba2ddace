package org.bolabaden.outrider.sidecar;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.apply.haproxy.HaproxySyncStage;
import org.bolabaden.outrider.health.followed.EarlyMarkDownPolicies;
import org.bolabaden.outrider.plan.BackendsReceivingTraffic;
import org.bolabaden.outrider.plan.LatestPlan;
import org.bolabaden.outrider.plan.Plan;
import org.bolabaden.outrider.plan.PlanToApply;
import org.bolabaden.outrider.plan.Planner;
import org.bolabaden.outrider.plan.PlannerThread;
import org.bolabaden.outrider.plan.ReplanRequest;
import org.bolabaden.outrider.plan.ServicePlan;
import org.bolabaden.outrider.report.stages.Stages;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * The planning stage: makes a plan for each burst of changes, and publishes it on the {@link PlanChannel}.
 *
 * <p>A plan tells when, if nothing else happens, another could be due; {@link PlannerThread} makes it then.
 */
final class PlanLoop {
    private static final Duration FOR_THE_LAST_PLAN = Duration.ofSeconds(2);

    private final PlanChannel plans;
    private final Stages stages;
    private final Planner planner;
    // The files can lag behind the plans, so this stays true once any plan has lowered a weight.
    private volatile boolean hasLowered;

    PlanLoop(PlanChannel plans, Stages stages, EarlyMarkDownPolicies markDowns) {
        this.plans = plans;
        this.stages = stages;
        this.planner = new Planner(
                new Planner.Sources(
                        stages.planned()::begin,
                        () -> stages.discovery()
                                .routing()
                                .forPlan(stages.peers().membership().isRemoved()),
                        stages.health(),
                        stages.primaries()::primaries,
                        stages.drains()::settle,
                        stages.healthEvents()::settle,
                        stages.outliers()::outliers,
                        () -> stages.haproxy()
                                .map(haproxy -> Stream.of(haproxy.leftToHaproxy(), markDowns.sharingAFault())
                                        .flatMap(Set::stream)
                                        .collect(Collectors.toSet()))
                                .orElse(Set.of())),
                InstantSource.system());
    }

    void plan(ReplanRequest request) {
        Planner.Made made = planner.make(request.time(), request.at());
        stages.planner().replanAt(made.again());
        PlanToApply update = made.update();
        LatestPlan planned = stages.planned();
        if (update.byTime() && planned.get().filter(update::sameAs).isPresent()) {
            // A plan that only the passing of time caused, and that changes nothing, is not sent to the appliers.
            return;
        }
        stages.otlp().ifPresent(export -> export.planned(update.plan().sequence(), update.readAt()));
        stages.healthEvents().planned(planned.plan(), update.plan());
        if (stages.actual().isEmpty()) {
            // A HAProxy that answers has its weights reported when it has taken them.
            stages.healthEvents().weighed(update.plan(), () -> BackendsReceivingTraffic.SILENT);
        }
        plans.publish(update);
        planned.set(update);
        if (update.plan().services().values().stream().anyMatch(ServicePlan::hasLoweredWeight)) {
            hasLowered = true;
        }
    }

    /**
     * Publishes a last plan without lowered weights, which nothing would raise again. The planner's thread must have
     * ended.
     */
    void giveWeightsBack() {
        PlanToApply last = stages.planned().get().orElse(null);
        if (last == null || !hasLowered) {
            return;
        }
        Plan full = last.plan().atFullWeights(stages.planned().begin());
        plans.publish(new PlanToApply(full, last.running(), last.undecided(), false, Instant.now(), System.nanoTime()));
        Deadline deadline = Deadline.after(FOR_THE_LAST_PLAN);
        while (!deadline.hasPassed()
                && stages.haproxy()
                        .flatMap(HaproxySyncStage::lastPlan)
                        .filter(sent -> sent.sequence() < full.sequence())
                        .isPresent()) {
            LockSupport.parkNanos(5_000_000);
        }
        stages.outputs()
                .now(false)
                .toCompletableFuture()
                .completeOnTimeout(List.of(), FOR_THE_LAST_PLAN.toMillis(), TimeUnit.MILLISECONDS)
                // The stage reports a failed rendering itself.
                .exceptionally(_ -> List.of())
                .join();
    }
}
