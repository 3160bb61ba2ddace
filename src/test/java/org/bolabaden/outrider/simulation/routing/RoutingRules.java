package org.bolabaden.outrider.simulation.routing;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.routing.DiscoveryRoutingResult;
import org.bolabaden.outrider.features.fleet.routing.RoutingDecision;

/** Checks each {@link RoutingRule}, and throws {@link BrokenRule} at the first that does not hold. */
final class RoutingRules {

    private static final int LONGEST_CHAIN = 3;

    private final SimulatedFleet fleet;
    private final History history;
    private final SimulatedRequests visits;

    private List<Owners> owners = List.of();
    private List<Object> visited = List.of();
    private boolean stateWasLost;

    RoutingRules(SimulatedFleet fleet, History history) {
        this.fleet = fleet;
        this.history = history;
        this.visits = new SimulatedRequests(fleet);
    }

    /** Compares a decision with the one that the same facts give without the kept results. */
    static void requireSameRouting(Machine machine, RoutingDecision kept, RoutingDecision fresh) {
        List<Object> one = effects(kept);
        List<Object> other = effects(fresh);
        if (!one.equals(other)) {
            throw new BrokenRule(
                    RoutingRule.KEPT_RESULTS_CHANGE_NOTHING,
                    "%s decides%n%s%nand without its kept results%n%s".formatted(machine.name, one, other));
        }
    }

    private static List<Object> effects(RoutingDecision routing) {
        DiscoveryRoutingResult details = routing.discovered().orElseThrow();
        return List.of(
                routing.running().registry(),
                routing.planned(),
                routing.report(),
                details.saved(),
                details.passthrough().toStore());
    }

    /** Returns the owners that were found when the fleet was last at rest. */
    List<Owners> owners() {
        return owners;
    }

    /** Checks the rules that hold after every step. */
    void afterStep() {
        stateWasLost |= !history.lostState.isEmpty();
        if (history.lostState.isEmpty()) {
            requireSameOwnersFromSameReports();
        }
        List<Object> loaded = fleet.machines.stream()
                .<Object>map(machine -> List.of(machine.inTraefik(), machine.inHaproxy()))
                .toList();
        if (!loaded.equals(visited)) {
            visited = loaded;
            afterEvent();
        }
    }

    /** Checks where clients get, after the containers or the network have changed. */
    void afterEvent() {
        for (Machine entry : fleet.machines) {
            requireNoLoop(entry);
            for (Target target : List.of(Target.FRONT_PAGE, Target.ADMIN_PAGE)) {
                target.ofStranger(visits, entry).forEach(arrival -> requireAccessControlHolds(target, arrival));
            }
        }
    }

    /**
     * Checks the rules that hold when everything is mended and no step changes anything. Notes the owners for the next
     * checks.
     */
    void atRest() {
        fleet.machines.forEach(machine -> requireSameOwners(machine, fleet.witness()));
        Optional<Instance> holder = history.holderInTurn();
        holder.ifPresent(this::requireThePortAt);
        for (Owners before : owners) {
            if (before.target() == Target.DATABASE && holder.isPresent()) {
                continue;
            }
            List<Instance> now = reached(before.target(), fleet.witness());
            if (before.keepTheName(history) && !now.containsAll(before.containers())) {
                throw new BrokenRule(
                        RoutingRule.OWNER_KEEPS_ITS_NAME,
                        "%s has gone from %s to %s".formatted(before.target(), before.containers(), now));
            }
        }
        owners = Stream.of(Target.values())
                .map(target -> new Owners(target, reached(target, fleet.witness())))
                .filter(found -> !found.containers().isEmpty())
                .toList();
        owners.forEach(this::requireServedByAll);
    }

    /** Checks that each name is served for which a container asks, once no stopped container can hold it any more. */
    void afterLongRest(List<Instance> running) {
        // A container for one path may have the whole host, so the front page may stay without any.
        // A port stays with its holder for any time.
        Target target = Target.ADMIN_PAGE;
        if (running.stream().anyMatch(one -> target.isWantedBy(one.image()))
                && reached(target, fleet.witness()).isEmpty()) {
            throw new BrokenRule(RoutingRule.SAME_OWNERS, target + " is not served, though these run: " + running);
        }
    }

    private List<Instance> reached(Target target, Machine entry) {
        return target.ofStaff(visits, entry).stream()
                .map(SimulatedRequests.Arrival::container)
                .distinct()
                .sorted(Comparator.comparing(Instance::node))
                .toList();
    }

    private void requireThePortAt(Instance holder) {
        List<Instance> now = reached(Target.DATABASE, fleet.witness());
        if (!now.equals(List.of(holder))) {
            throw new BrokenRule(
                    RoutingRule.OWNER_KEEPS_ITS_NAME,
                    "the port leads to %s, though its holder %s runs".formatted(now, holder));
        }
    }

    private void requireServedByAll(Owners found) {
        for (Machine entry : fleet.machines) {
            List<Instance> reached = reached(found.target(), entry);
            if (entry.containers().isEmpty() && !reached.equals(found.containers())) {
                throw new BrokenRule(
                        RoutingRule.SAME_OWNERS,
                        "%s leads to %s at %s, and to %s at the last node"
                                .formatted(found.target(), reached, entry.name, found.containers()));
            }
        }
    }

    /**
     * After a loss of state the ranks that a node has stored are facts too, so the nodes are then compared only at
     * rest.
     */
    private void requireSameOwnersFromSameReports() {
        List<Machine> decided = fleet.machines.stream()
                .filter(machine ->
                        machine.outrider.filter(OutriderProcess::hasDecided).isPresent())
                .toList();
        for (int one = 0; one < decided.size(); one++) {
            for (Machine other : decided.subList(0, one)) {
                if (knowledge(decided.get(one)).equals(knowledge(other))) {
                    requireSameOwners(decided.get(one), other);
                }
            }
        }
    }

    private static List<Object> knowledge(Machine machine) {
        OutriderProcess outrider = machine.outrider.orElseThrow();
        Map<NodeName, String> reports = new HashMap<>(outrider.last().heard());
        reports.put(machine.name, outrider.report());
        // A node that was not heard counts with what an earlier process saved, which differs from node to node.
        boolean heardAll = reports.size() == machine.files.registry().nodes().size();
        return List.of(
                heardAll ? reports : machine.name,
                outrider.last().input().connectivity().dead());
    }

    private static void requireSameOwners(Machine one, Machine other) {
        ChosenOwners.difference(one, other).ifPresent(difference -> {
            throw new BrokenRule(RoutingRule.SAME_OWNERS, difference);
        });
    }

    /**
     * Follows the passing routers whatever containers run, since any container may stop before its Outrider notices.
     */
    private void requireNoLoop(Machine entry) {
        List<NodeName> chain = new ArrayList<>();
        Optional<Machine> next = Optional.of(entry);
        while (next.isPresent()) {
            boolean again = chain.contains(next.get().name);
            chain.add(next.get().name);
            if (again || (chain.size() > LONGEST_CHAIN && !stateWasLost)) {
                throw new BrokenRule(RoutingRule.NO_LOOP, "the routers pass connections along " + chain);
            }
            next = next.get().inTraefik().passesTo().map(fleet::at);
        }
    }

    private void requireAccessControlHolds(Target target, SimulatedRequests.Arrival arrival) {
        Instance container = arrival.container();
        boolean broken = container.image().hasAccessControl
                // On the hop by headers, a node's address reaches access control that Outrider has not seen
                // yet.
                ? fleet.at(container.node().value()).hasRoutersFor(container)
                : isByWayOfAnotherNode(target, arrival)
                        && owners.stream().anyMatch(one -> one.target() == target && one.areShielded(history));
        if (broken) {
            throw new BrokenRule(
                    RoutingRule.GUARD_HOLDS,
                    "a stranger gets %s from %s by way of %s; the owners were %s"
                            .formatted(target, container, arrival.trail(), owners));
        }
    }

    /**
     * Returns false where the rules let a rival have the client. It "still gets the visitors of its own node's
     * Traefik", also those that were sent there for an owner. And a node that has lost its state knows only the claims
     * that it has heard since.
     */
    private boolean isByWayOfAnotherNode(Target target, SimulatedRequests.Arrival arrival) {
        boolean atRivalsNode = history.ran()
                .anyMatch(one -> target.isWantedBy(one.image())
                        && (one.image().hasAccessControl
                                ? one.node().equals(arrival.container().node())
                                : one.node().equals(arrival.trail().getFirst())));
        return !atRivalsNode && Collections.disjoint(arrival.trail(), history.lostState);
    }
}
