package org.bolabaden.outrider.endtoend.writes;

import java.util.List;
import java.util.random.RandomGenerator;
import org.bolabaden.outrider.endtoend.rig.Daemon;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;

/** What is wrong with one node during a round. */
record Trouble(Type type, FleetNode victim) {
    enum Type {
        NONE,
        /** The other nodes and the victim lose each other's packets. Clients still reach all three. */
        PARTITION,
        /** The victim loses power, and boots when the trouble ends. */
        POWER_OFF,
        OUTRIDER_STOPPED
    }

    /** A trouble may last for several rounds. A calm round follows it. */
    Trouble next(RandomGenerator random, Fleet fleet) {
        if (type != Type.NONE) {
            return random.nextInt(5) < 2 ? this : new Trouble(Type.NONE, victim);
        }
        List<Type> types = List.of(
                Type.NONE, Type.PARTITION, Type.PARTITION, Type.POWER_OFF, Type.POWER_OFF, Type.OUTRIDER_STOPPED);
        return new Trouble(
                types.get(random.nextInt(types.size())),
                fleet.nodes().get(random.nextInt(fleet.nodes().size())));
    }

    /** Returns true if the node and its Outrider run. */
    boolean works(FleetNode node) {
        return !node.equals(victim) || type == Type.NONE || type == Type.PARTITION;
    }

    boolean connects(FleetNode one, FleetNode other) {
        return works(one) && works(other) && (type != Type.PARTITION || one.equals(victim) == other.equals(victim));
    }

    void begin(Fleet fleet, List<Copy> copies) {
        switch (type) {
            case NONE -> {}
            case PARTITION ->
                others(fleet).forEach(other -> {
                    fleet.network().deafen(victim.name(), other.privateAddress());
                    fleet.network().deafen(other.name(), victim.privateAddress());
                });
            case POWER_OFF -> {
                fleet.network().unplug(victim.name());
                victim.reboot();
                filter().kill();
                onVictim(copies).forEach(Copy::powerOff);
            }
            case OUTRIDER_STOPPED -> victim.outrider().stop();
        }
    }

    void end(Fleet fleet, List<Copy> copies) {
        switch (type) {
            case NONE -> {}
            case PARTITION ->
                others(fleet).forEach(other -> {
                    fleet.network().undeafen(victim.name(), other.privateAddress());
                    fleet.network().undeafen(other.name(), victim.privateAddress());
                });
            case POWER_OFF -> {
                fleet.network().plug(victim.name());
                onVictim(copies).forEach(Copy::boot);
                List.of(filter(), victim.traefik(), victim.haproxy(), victim.outrider())
                        .forEach(Daemon::start);
            }
            case OUTRIDER_STOPPED -> victim.outrider().start();
        }
    }

    private Daemon filter() {
        return victim.installed().program("docker-filter");
    }

    private List<FleetNode> others(Fleet fleet) {
        return fleet.nodes().stream().filter(node -> !node.equals(victim)).toList();
    }

    private List<Copy> onVictim(List<Copy> copies) {
        return copies.stream().filter(copy -> copy.node().equals(victim)).toList();
    }

    @Override
    public String toString() {
        return switch (type) {
            case NONE -> "all nodes work";
            case PARTITION -> victim + " is partitioned";
            case POWER_OFF -> victim + " is off";
            case OUTRIDER_STOPPED -> victim + "'s Outrider is stopped";
        };
    }
}
