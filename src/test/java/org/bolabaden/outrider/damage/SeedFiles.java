package org.bolabaden.outrider.damage;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.util.stream.Stream;
import org.bolabaden.outrider.acceptance.SeedFleet;
import org.bolabaden.outrider.blackbox.Pki;
import org.bolabaden.outrider.endtoend.rig.FleetNode;

/**
 * The first user's three nodes: a reload command, no socket, and a Traefik without an API. Their certificate is in a
 * file.
 */
final class SeedFiles {
    private SeedFiles() {}

    static void setUp(Rig rig) throws IOException {
        SeedFleet seed = new SeedFleet(rig.fleet, rig.outriderBoundByModes());
        Pki.Issued issued = rig.fleet.pki().issue("seed", "DNS:bolabaden.org,DNS:*.bolabaden.org");
        for (FleetNode node : rig.fleet.nodes()) {
            Files.copy(issued.certificate(), seed.etc(node, "traefik/site.crt"));
            Files.copy(issued.key(), seed.etc(node, "traefik/site.key"));
            Files.writeString(
                    seed.etc(node, "traefik/dynamic/tls.yaml"),
                    "tls: {certificates: [{certFile: /etc/traefik/site.crt, keyFile: /etc/traefik/site.key}]}\n");
            Rig.instrument(seed.etc(node, "bolabaden/watcher.yaml"));
        }
        seed.start();
        for (FleetNode node : rig.fleet.nodes()) {
            rig.add(Client.client(rig.fleet, node, "bolabaden.org"));
            rig.add(Client.client(rig.fleet, node, "dozzle.bolabaden.org"));
            rig.add(Client.writer(rig, node, "redis-main", new InetSocketAddress(node.privateAddress(), 6379)));
        }
        rig.requireWhole();
        rig.fleet.nodes().forEach(node -> addParts(rig.damages, seed, node));
    }

    private static void addParts(Damages damages, SeedFleet seed, FleetNode node) {
        seed.programs(node).forEach((name, program) -> damages.ofProgram(node, name, program));
        damages.ofProgram(node, "outrider", node.outrider());
        damages.ofFile(node, seed.etc(node, "bolabaden/watcher.yaml"), () -> Owner.restartIfNeeded(node.outrider()));
        Stream.of(
                        "bolabaden/services.yaml",
                        "bolabaden/templates/traefik-http.tmpl",
                        "bolabaden/templates/tcp.tmpl",
                        "traefik/dynamic/his.yaml",
                        "traefik/dynamic/tls.yaml")
                .forEach(file -> damages.ofFile(node, seed.etc(node, file), () -> {}));
        damages.ofModes(
                node,
                Stream.of("traefik/dynamic", "haproxy/haproxy.d", "../state", "../systemctl")
                        .map(place -> seed.etc(node, place)));
    }
}
