package org.bolabaden.outrider.simulation.routing;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.services.DiscoveredServicesMergeResult;
import org.bolabaden.outrider.features.fleet.routing.RoutingDecision;
import org.bolabaden.outrider.features.fleet.routing.SimulatedDecisions;
import org.bolabaden.outrider.features.fleet.routing.services.PassthroughService;

/** Describes a decision's owners in a form that does not depend on the node that made it. */
final class ChosenOwners {

    private ChosenOwners() {}

    /** Returns how two decisions differ in a name that both nodes serve, or in the claims that they refuse. */
    static Optional<String> difference(Machine one, Machine other) {
        Map<String, Object> others = of(other);
        return of(one).entrySet().stream()
                .filter(name ->
                        !others.getOrDefault(name.getKey(), name.getValue()).equals(name.getValue()))
                .map(name -> "%s: %s has %s, and %s has %s"
                        .formatted(name.getKey(), one.name, name.getValue(), other.name, others.get(name.getKey())))
                .findFirst();
    }

    private static Map<String, Object> of(Machine machine) {
        RoutingDecision decided = machine.outrider.orElseThrow().last().routing();
        DiscoveredServicesMergeResult shared = SimulatedDecisions.shared(decided);
        Map<String, Object> owners = new TreeMap<>();
        owners.put(
                "refused claims",
                shared.refused().stream()
                        .map(refusal -> refusal.kind() + " " + refusal.claim().description())
                        .sorted()
                        .toList());
        shared.routes()
                .forEach(route -> owners.put(
                        "route " + route.name(), List.copyOf(route.owners().keySet())));
        owners.put(
                "services of Outrider's labels",
                decided.running().registry().services().values().stream()
                        .filter(service -> service.route().isEmpty())
                        .flatMap(service -> service.backends().stream())
                        .map(backend -> backend.id().toString())
                        .sorted()
                        .toList());
        // A node that has a passthrough name serves it itself, whatever the others choose.
        for (PassthroughService passthrough : decided.planned().passthrough()) {
            List<NodeName> nodes =
                    passthrough.service().backends().stream().map(Backend::node).toList();
            if (!nodes.contains(machine.name)) {
                owners.put("passed " + passthrough.copies().name(), nodes);
            }
        }
        return owners;
    }
}
