package org.bolabaden.outrider.simulation.routing;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** The machines, the network between them, and the clock. */
final class SimulatedFleet {

    private static final Instant BEGINNING = Instant.parse("2030-01-01T00:00:00Z");

    final List<Machine> machines;

    private final Set<Link> cut = new HashSet<>();
    private final Map<Link, Instant> brokenSince = new HashMap<>();
    private final Optional<PlantedFault> planted;
    private Instant now = BEGINNING;

    /** The direction in which one node opens connections to another. */
    private record Link(Machine from, Machine to) {}

    SimulatedFleet(RoutingSchedule schedule, Optional<PlantedFault> planted) {
        this.planted = planted;
        this.machines = IntStream.rangeClosed(1, schedule.nodes())
                .mapToObj(number -> new Machine(number, schedule))
                .toList();
    }

    Instant now() {
        return now;
    }

    void pass(Duration time) {
        now = now.plus(time);
    }

    boolean has(PlantedFault fault) {
        return planted.equals(Optional.of(fault));
    }

    /** Returns false if a fault is planted that does not touch the kept results, since their check is slow. */
    boolean checksKeptResults() {
        return planted.isEmpty() || has(PlantedFault.CHANGES_FACTS_IN_PLACE);
    }

    /** Returns the last node, which never has a container, and so shows what the fleet has chosen. */
    Machine witness() {
        return machines.getLast();
    }

    List<Machine> peersOf(Machine machine) {
        return machines.stream().filter(other -> !other.equals(machine)).toList();
    }

    /** Returns the machine with that name or address. */
    Machine at(String host) {
        return machines.stream()
                .filter(machine ->
                        machine.address.equals(host) || machine.name.value().equals(host))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no node is at " + host));
    }

    boolean reaches(Machine from, Machine to) {
        return !brokenSince.containsKey(new Link(from, to));
    }

    /** Returns since when the one node cannot connect to the other; empty if it can. */
    Optional<Instant> brokenSince(Machine from, Machine to) {
        return Optional.ofNullable(brokenSince.get(new Link(from, to)));
    }

    void cut(Machine from, Machine to) {
        cut.add(new Link(from, to));
        noteLinks();
    }

    void heal() {
        cut.clear();
        noteLinks();
    }

    void power(Machine machine, boolean on) {
        machine.on = on;
        noteLinks();
    }

    private void noteLinks() {
        for (Machine from : machines) {
            for (Machine to : peersOf(from)) {
                Link link = new Link(from, to);
                if (cut.contains(link) || !to.on) {
                    brokenSince.putIfAbsent(link, now);
                } else {
                    brokenSince.remove(link);
                }
            }
        }
    }
}
