package org.bolabaden.outrider.features.outputs;

import jakarta.enterprise.context.ApplicationScoped;
import org.bolabaden.outrider.apply.proxyfiles.ProxyFileWriter;
import org.bolabaden.outrider.fleet.routing.PlannedRouting;
import org.bolabaden.outrider.plan.PlanToApply;
import org.bolabaden.outrider.sidecar.PlanChannel;
import org.eclipse.microprofile.reactive.messaging.Incoming;

/** Hands each new plan to the writer of the small files beside the outputs. That writer has its own thread. */
@ApplicationScoped
class ProxyFileWriteTrigger {

    private final ProxyFileWriter files;

    ProxyFileWriteTrigger(ProxyFileWriter files) {
        this.files = files;
    }

    @Incoming(PlanChannel.PLANS)
    void follow(PlanToApply update) {
        files.follow(update.plan().sequence(), PlannedRouting.of(update.plan()).files());
    }
}
