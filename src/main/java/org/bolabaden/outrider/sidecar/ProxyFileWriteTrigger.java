package org.bolabaden.outrider.sidecar;

import jakarta.enterprise.context.ApplicationScoped;
import org.bolabaden.outrider.fleet.routing.PlannedRouting;
import org.bolabaden.outrider.plan.PlanToApply;
import org.bolabaden.outrider.report.stages.Stages;
import org.eclipse.microprofile.reactive.messaging.Incoming;

/** Hands each new plan to the writer of the small files beside the outputs. That writer has its own thread. */
@ApplicationScoped
class ProxyFileWriteTrigger {

    private final Stages stages;

    ProxyFileWriteTrigger(Stages stages) {
        this.stages = stages;
    }

    @Incoming(PlanChannel.PLANS)
    void follow(PlanToApply update) {
        stages.proxyFiles()
                .follow(
                        update.plan().sequence(),
                        PlannedRouting.of(update.plan()).files());
    }
}
