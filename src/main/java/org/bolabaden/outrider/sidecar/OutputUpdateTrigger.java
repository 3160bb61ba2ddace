package org.bolabaden.outrider.sidecar;

import jakarta.enterprise.context.ApplicationScoped;
import org.bolabaden.outrider.apply.haproxy.desired.UnresolvedAddressFallback;
import org.bolabaden.outrider.apply.render.OutputUpdateLoop;
import org.bolabaden.outrider.fleet.routing.PlannedRouting;
import org.bolabaden.outrider.plan.Plan;
import org.bolabaden.outrider.plan.PlanToApply;
import org.bolabaden.outrider.report.stages.Stages;
import org.eclipse.microprofile.reactive.messaging.Incoming;

/**
 * Hands each new plan to the stage that renders the proxies' files. That stage works on the latest plan on its own
 * thread.
 */
@ApplicationScoped
class OutputUpdateTrigger {
    private final Stages stages;

    OutputUpdateTrigger(Stages stages) {
        this.stages = stages;
    }

    @Incoming(PlanChannel.PLANS)
    void follow(PlanToApply update) {
        Plan plan = update.plan();
        if (PlannedRouting.of(plan).recovering()) {
            // The files that serve have more than this plan knows.
            return;
        }
        stages.outputs()
                .submit(new OutputUpdateLoop.Input(
                        update.running().settings(),
                        update.running().registry().version(),
                        stages.actual()
                                .map(actual -> UnresolvedAddressFallback.complete(plan, actual))
                                .orElse(plan),
                        update.undecided(),
                        PlannedRouting.of(plan).awaitsNodes()));
    }
}
