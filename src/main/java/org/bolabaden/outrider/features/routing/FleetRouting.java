package org.bolabaden.outrider.features.routing;

import jakarta.inject.Singleton;
import java.util.Set;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.config.registry.values.ServiceName;
import org.bolabaden.outrider.fleet.peers.PeerReportTracker;
import org.bolabaden.outrider.fleet.routing.LatestRouting;
import org.bolabaden.outrider.fleet.routing.RoutingDecision;
import org.bolabaden.outrider.fleet.routing.RoutingDecisionLoop;
import org.bolabaden.outrider.plan.Planner;
import org.bolabaden.outrider.plan.Routing;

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
