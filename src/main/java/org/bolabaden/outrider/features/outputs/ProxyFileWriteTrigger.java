package org.bolabaden.outrider.features.outputs;

import jakarta.enterprise.context.ApplicationScoped;
import org.bolabaden.outrider.core.plan.PlanToApply;
import org.bolabaden.outrider.core.sidecar.PlanChannel;
import org.bolabaden.outrider.features.fleet.routing.PlannedRouting;
import org.bolabaden.outrider.features.outputs.proxyfiles.ProxyFileWriter;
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
