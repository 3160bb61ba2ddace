package org.bolabaden.outrider.endtoend.rig;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.bolabaden.outrider.blackbox.Pki;

/** Runs programs on the hosts of a fleet. */
public final class Commands {
    private Commands() {}

    public static Pki.Programs.Ended on(Fleet fleet, String host, List<String> command) {
        List<String> there = fleet.network().on(host, command);
        return Pki.Programs.run(
                fleet.directory(), there.getFirst(), there.stream().skip(1).toArray(String[]::new));
    }

    /** Changes the node's own firewall; the arguments are separated by blanks. */
    public static void iptables(Fleet fleet, FleetNode node, String arguments) {
        Pki.Programs.Ended ended = on(fleet, node.name(), List.of(("iptables -w " + arguments).split(" ")));
        assertThat(ended.exit()).as(ended.text()).isZero();
    }
}
