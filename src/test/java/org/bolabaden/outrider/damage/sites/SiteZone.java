package org.bolabaden.outrider.damage.sites;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.acceptance.PublicDns;
import org.bolabaden.outrider.blackbox.Pki;
import org.bolabaden.outrider.endtoend.rig.Commands;
import org.bolabaden.outrider.endtoend.rig.Fleet;

/** The sites' names on a real BIND, which the nodes and the plain monitor ask. */
final class SiteZone {
    private static final String HOST = "internet";

    private final Fleet fleet;
    private final PublicDns dns;

    /** Make it before the nodes are installed. */
    SiteZone(Fleet fleet) throws IOException {
        this.fleet = fleet;
        fleet.network().host(HOST, 53);
        dns = new PublicDns(fleet.network(), HOST, fleet.directory(), Map.of("example.org", ""));
        fleet.nodes().forEach(node -> node.write("etc/resolv.conf", "nameserver " + PublicDns.ADDRESS + "\n"));
    }

    void add(String host) {
        update(host, "add " + host + " 1 A " + fleet.node(1).publicAddress());
    }

    void delete(String host) {
        update(host, "delete " + host + " A");
    }

    private void update(String host, String change) {
        Path file = fleet.node(1)
                .write("nsupdate-" + host, "server " + PublicDns.ADDRESS + "\nupdate " + change + "\nsend\n");
        Pki.Programs.Ended ended =
                Commands.on(fleet, HOST, List.of("nsupdate", "-k", dns.key().toString(), file.toString()));
        assertThat(ended.exit()).as(ended.text()).isZero();
    }

    /** Asks on the name server's own host, which {@link #failFor} does not cut off. */
    boolean has(String host) {
        return Commands.on(fleet, HOST, List.of("dig", "+short", "@" + PublicDns.ADDRESS, host))
                .text()
                .contains(fleet.node(1).publicAddress());
    }

    /** Keeps the nodes from the name server for that long. */
    void failFor(int seconds) {
        fleet.network().unplug(HOST);
        Time.pass(seconds);
        fleet.network().plug(HOST);
    }
}
