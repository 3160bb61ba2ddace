package org.bolabaden.outrider.cli.nodes;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.nodes.ChangedDefault.Finding;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.fleet.discovery.services.StricterEntryPoint;
import org.bolabaden.outrider.fleet.holders.HolderOutcome;
import org.bolabaden.outrider.fleet.ownership.AbsentNodes;
import org.bolabaden.outrider.fleet.ownership.FleetExposure;
import org.bolabaden.outrider.fleet.routing.reports.FleetRouteClaims;
import org.bolabaden.outrider.fleet.routing.saved.SavedRouting;
import org.bolabaden.outrider.fleet.routing.services.HostNameOwners;

/** Finds a node's copies that would be closed because a copy on another node has stricter access control. Pure. */
final class LessProtectedCopies {

    private LessProtectedCopies() {}

    /** Judges the state that the node's sidecar has saved. */
    static List<Finding> of(SavedRouting saved, Registry registry, FleetExposure exposure, Instant now) {
        NodeName self = exposure.self();
        Map<NodeName, NodeRoutes> routes = saved.routesFor(self);
        FleetRouteClaims claims = FleetRouteClaims.of(routes, saved.containers().services());
        AbsentNodes nodes = new AbsentNodes(saved.owners().dead(), Map.of());
        Stream<Finding> ofEntryPoint = new StricterEntryPoint(routes, nodes, exposure)
                .detour(registry).stream()
                        .map(detour -> new Finding(
                                "The clients of " + self + " would have to enter at " + detour.via() + ", since "
                                        + detour.reason(self) + ".",
                                detour.remedy()));
        Stream<Finding> ofCopies = HostNameOwners.of(
                        registry, routes, claims, nodes, saved.gone(), HolderOutcome.NONE, now)
                .ownership()
                .refused()
                .stream()
                .filter(refusal ->
                        refusal.isLessProtected() && refusal.claim().node().equals(self))
                .map(refusal -> new Finding(
                        refusal.claim().host() + " would get no client on " + self + ", since " + refusal.reason()
                                + ".",
                        refusal.howToKeepOpen()));
        return Stream.concat(ofEntryPoint, ofCopies).toList();
    }
}
