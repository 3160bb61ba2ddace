package org.bolabaden.outrider.sidecar;

import java.time.InstantSource;
import org.bolabaden.outrider.plan.LatestPlan;
import org.bolabaden.outrider.plan.PlanUpdate;
import org.bolabaden.outrider.plan.Planner;
import org.bolabaden.outrider.plan.PlannerThread;
import org.bolabaden.outrider.plan.ReplanRequest;
import org.bolabaden.outrider.report.stages.Stages;

/**
 * The planning stage: makes a plan for each burst of changes, and publishes it on the {@link PlanChannel}.
 *
 * <p>A plan tells when, if nothing else happens, another could be due; {@link PlannerThread} makes it then.
 */
final class PlanLoop {
    private final PlanChannel plans;
    private final Stages stages;
    private final Planner builder;

    PlanLoop(PlanChannel plans, Stages stages) {
        this.plans = plans;
        this.stages = stages;
        this.builder = new Planner(
                new Planner.Sources(
                        stages.planned()::begin,
                        () -> Planner.Routed.of(
                                stages.discovery().routing(),
                                stages.peers().membership().isRemoved()),
                        stages.health(),
                        stages.primaries()::primaries,
                        stages.drains()::settle,
                        stages.healthEvents()::settle,
                        stages.outliers()::outliers),
                InstantSource.system());
    }

    void plan(ReplanRequest request) {
        Planner.Made made = builder.make(request.time(), request.at());
        stages.planner().replanAt(made.again());
        PlanUpdate update = made.change();
        LatestPlan planned = stages.planned();
        if (update.byTime() && planned.get().filter(update::sameAs).isPresent()) {
            // A plan that only the passing of time caused, and that changes nothing, is not sent to the appliers.
            return;
        }
        stages.otlp().ifPresent(export -> export.planned(update.plan().sequence(), update.lookedAt()));
        stages.healthEvents().planned(planned.plan(), update.plan());
        plans.publish(update);
        planned.set(update);
    }
}
