package org.bolabaden.outrider.features.routing;

import jakarta.inject.Singleton;
import java.util.Set;
import org.bolabaden.outrider.config.registry.Configuration;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.config.registry.values.ServiceName;
import org.bolabaden.outrider.fleet.peers.PeerReportTracker;
import org.bolabaden.outrider.fleet.routing.RoutingDecision;
import org.bolabaden.outrider.fleet.routing.RoutingDecisionLoop;
import org.bolabaden.outrider.plan.Planner;
import org.bolabaden.outrider.plan.Routing;

/** Gives the core the fleet's last routing decision. */
@Singleton
record FleetRouting(RoutingDecisionLoop discoveryLoop, PeerReportTracker peerTracker) implements Routing {
    @Override
    public Configuration running() {
        return discoveryLoop.running();
    }

    @Override
    public Planner.Routed forPlan() {
        return discoveryLoop.routing().forPlan(peerTracker.membership().isRemoved());
    }

    @Override
    public Registry drainable() {
        RoutingDecision decision = discoveryLoop.routing();
        return decision.planned().addPassthroughTo(decision.running().registry());
    }

    @Override
    public Set<ServiceName> ended() {
        return discoveryLoop.routing().planned().gone().ended().keySet();
    }

    @Override
    public void decideNow() {
        discoveryLoop.decideNow();
    }

    @Override
    public void releasePorts() {
        discoveryLoop.releasePorts();
    }
}
