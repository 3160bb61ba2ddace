package org.bolabaden.outrider.sidecar;

import jakarta.enterprise.context.ApplicationScoped;
import org.bolabaden.outrider.plan.PlanUpdate;
import org.bolabaden.outrider.report.stages.Stages;
import org.eclipse.microprofile.reactive.messaging.Incoming;

/**
 * Hands each new plan to the stage that updates HAProxy over its runtime socket. That stage works on the latest plan on
 * its own thread.
 */
@ApplicationScoped
class HaproxySubscriber {
    private final Stages stages;

    HaproxySubscriber(Stages stages) {
        this.stages = stages;
    }

    @Incoming(PlanLoop.PLANS)
    void follow(PlanUpdate update) {
        stages.haproxy().ifPresent(haproxy -> haproxy.applier().submit(update.plan(), update.causedAt()));
    }
}
