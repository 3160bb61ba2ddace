package org.bolabaden.outrider.features.outputs;

import jakarta.enterprise.context.ApplicationScoped;
import org.bolabaden.outrider.apply.haproxy.LocalHaproxy;
import org.bolabaden.outrider.apply.haproxy.desired.UnresolvedAddressFallback;
import org.bolabaden.outrider.apply.render.OutputUpdateLoop;
import org.bolabaden.outrider.fleet.routing.PlannedRouting;
import org.bolabaden.outrider.plan.Plan;
import org.bolabaden.outrider.plan.PlanToApply;
import org.bolabaden.outrider.sidecar.PlanChannel;
import org.eclipse.microprofile.reactive.messaging.Incoming;

/**
 * Hands each new plan to the stage that renders the proxies' files. That stage works on the latest plan on its own
 * thread.
 */
@ApplicationScoped
class OutputUpdateTrigger {
    private final LocalHaproxy localHaproxy;
    private final OutputUpdateLoop outputLoop;

    OutputUpdateTrigger(LocalHaproxy localHaproxy, OutputUpdateLoop outputLoop) {
        this.localHaproxy = localHaproxy;
        this.outputLoop = outputLoop;
    }

    @Incoming(PlanChannel.PLANS)
    void follow(PlanToApply update) {
        Plan plan = update.plan();
        if (PlannedRouting.of(plan).recovering()) {
            // The files that serve have more than this plan knows.
            return;
        }
        outputLoop.submit(new OutputUpdateLoop.Input(
                update.running().settings(),
                update.running().registry().version(),
                localHaproxy
                        .actual()
                        .map(actual -> UnresolvedAddressFallback.complete(plan, actual))
                        .orElse(plan),
                update.undecided(),
                PlannedRouting.of(plan).awaitsNodes()));
    }
}
