package org.bolabaden.outrider.core.sidecar;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.LinkedHashMap;
import java.util.Map;
import org.bolabaden.outrider.core.config.running.RegistryReloader;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.haproxy.LocalHaproxy;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.PlanToApply;
import org.bolabaden.outrider.core.plan.ServicePlan;
import org.eclipse.microprofile.reactive.messaging.Incoming;

/**
 * Hands each new plan to the stage that updates HAProxy over its runtime socket. That stage works on the latest plan on
 * its own thread.
 */
@ApplicationScoped
class HaproxyRuntimeUpdateTrigger {
    private final RegistryReloader reloader;
    private final LocalHaproxy localHaproxy;

    HaproxyRuntimeUpdateTrigger(RegistryReloader reloader, LocalHaproxy localHaproxy) {
        this.reloader = reloader;
        this.localHaproxy = localHaproxy;
    }

    @Incoming(PlanChannel.PLANS)
    void follow(PlanToApply update) {
        localHaproxy
                .stage()
                .ifPresent(haproxy -> haproxy.reconcileLoop().submit(certain(update.plan()), update.causedAt()));
    }

    /**
     * Leaves the discovered services out while the node recovers its lost state. It knows only some of their copies so
     * long, and would give the sessions to one that stands by.
     */
    private Plan certain(Plan plan) {
        if (!plan.fleet().recovering()) {
            return plan;
        }
        Map<ServiceName, ServicePlan> written = new LinkedHashMap<>(plan.services());
        written.keySet().retainAll(reloader.running().registry().services().keySet());
        return plan.with(written);
    }
}
