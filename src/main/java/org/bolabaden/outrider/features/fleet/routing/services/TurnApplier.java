package org.bolabaden.outrider.features.fleet.routing.services;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.ServiceTurn;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.features.fleet.discovery.services.DiscoveredServicesMergeResult;
import org.bolabaden.outrider.features.fleet.holders.HolderOutcome;
import org.bolabaden.outrider.features.fleet.ownership.AbsentNodes;
import org.bolabaden.outrider.features.fleet.ownership.ClaimedPlace;

/** Writes the fleet's turn into each service of containers that has one, so that the plan follows it. Pure. */
public record TurnApplier(HolderOutcome holders, AbsentNodes nodes) {
    /**
     * Returns the services with their turns.
     *
     * @param labelled the names of the services by Outrider's own labels
     */
    public DiscoveredServicesMergeResult addTo(DiscoveredServicesMergeResult shared, Set<String> labelled) {
        if (holders.byPlace().isEmpty()) {
            return shared;
        }
        Registry registry = shared.registry();
        Map<ServiceName, Service> changed = new TreeMap<>();
        labelled.stream()
                .flatMap(name -> registry.service(new ServiceName(name)).stream())
                .forEach(service -> inTurn(service, _ -> true).ifPresent(next -> changed.put(next.name(), next)));
        // A route whose copy in turn has stopped, or has lost the host to a rival, is left to the checks: Traefik hands
        // its requests on anyway.
        shared.routes()
                .forEach(route -> registry.service(route.name())
                        .filter(service -> service.copyPolicy().takesTurns())
                        .flatMap(service -> inTurn(
                                service,
                                node -> route.nodes().stream()
                                        .map(nodes::present)
                                        .anyMatch(node::equals)))
                        .ifPresent(next -> changed.put(next.name(), next)));
        if (changed.isEmpty()) {
            return shared;
        }
        Map<ServiceName, Service> all = new LinkedHashMap<>(registry.services());
        all.putAll(changed);
        // The registry's version covers the backends, but not their order.
        int fingerprint = changed.values().stream()
                .flatMap(service -> Stream.concat(
                        Stream.of(
                                service.name().value(),
                                service.turn().orElseThrow().toString()),
                        service.backends().stream()
                                .map(backend -> backend.node().value())))
                .toList()
                .hashCode();
        return new DiscoveredServicesMergeResult(
                shared.routes(),
                shared.unserved(),
                shared.refused(),
                registry.with(all, Integer.toHexString(fingerprint)));
    }

    private Optional<Service> inTurn(Service service, Predicate<NodeName> binding) {
        return holders.at(ClaimedPlace.of(service))
                .flatMap(decision -> decision.turn()
                        .filter(turn -> turn.node().map(binding::test).orElse(true))
                        .flatMap(turn -> among(service, turn))
                        .map(turn -> service.with(
                                service.copyPolicy().stricter(decision.copyPolicy()),
                                Optional.of(turn),
                                service.backends().stream()
                                        .sorted(Comparator.comparingInt(
                                                backend -> decision.order().indexOf(nodes.present(backend.node()))))
                                        .toList())));
    }

    /**
     * A node without a copy may reach the one in turn only by way of another copy's node, which then passes the
     * requests on.
     */
    private Optional<ServiceTurn> among(Service service, ServiceTurn turn) {
        boolean relayed = service.route().isPresent()
                && !service.hasLocal()
                && turn.node().isPresent();
        return service.backends().stream()
                .map(Backend::node)
                .filter(node -> turn.isAt(nodes.present(node)))
                .findFirst()
                .map(turn::renamed)
                .or(() -> relayed ? Optional.empty() : Optional.of(turn));
    }
}
