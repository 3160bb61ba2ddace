package org.bolabaden.outrider.features.fleet;

import jakarta.inject.Singleton;
import java.util.Set;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.plan.Planner;
import org.bolabaden.outrider.core.plan.Routing;
import org.bolabaden.outrider.features.fleet.peers.PeerReportTracker;
import org.bolabaden.outrider.features.fleet.routing.LatestRouting;
import org.bolabaden.outrider.features.fleet.routing.RoutingDecision;
import org.bolabaden.outrider.features.fleet.routing.RoutingDecisionLoop;

/** Gives the core the fleet's last routing decision. */
@Singleton
record FleetRouting(RoutingDecisionLoop loop, LatestRouting latest, PeerReportTracker peers) implements Routing {
    @Override
    public void onChange(Runnable listener) {
        loop.routed.onChange(listener);
    }

    @Override
    public Planner.Routed forPlan() {
        return latest.decision().forPlan(peers.membership().isRemoved());
    }

    @Override
    public Registry drainable() {
        RoutingDecision decision = latest.decision();
        return decision.planned().addPassthroughTo(decision.running().registry());
    }

    @Override
    public Set<ServiceName> ended() {
        return latest.decision().planned().gone().ended().keySet();
    }

    @Override
    public void decideNow() {
        loop.decideNow();
    }

    @Override
    public void releasePorts() {
        loop.releasePorts();
    }
}
