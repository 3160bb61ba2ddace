package org.bolabaden.outrider.features.outputs;

import jakarta.enterprise.context.ApplicationScoped;
import org.bolabaden.outrider.core.haproxy.LocalHaproxy;
import org.bolabaden.outrider.core.haproxy.desired.UnresolvedAddressFallback;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.PlanToApply;
import org.bolabaden.outrider.core.sidecar.PlanChannel;
import org.bolabaden.outrider.features.fleet.routing.PlannedRouting;
import org.bolabaden.outrider.features.outputs.render.OutputUpdateLoop;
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
