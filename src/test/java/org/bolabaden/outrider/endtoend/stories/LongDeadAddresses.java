package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.bolabaden.outrider.endtoend.rig.Reports.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.acceptance.PublicDns;
import org.bolabaden.outrider.endtoend.rig.Commands;
import org.bolabaden.outrider.endtoend.rig.DnsErrors;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.InstalledNode;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.UserErrorFleet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** DNS keeps clients away from a node that cannot serve them. It needs no Docker. */
class LongDeadAddresses {
    private static final Duration TWO_MINUTES = Duration.ofMinutes(2);

    @TempDir
    Path directory;

    private static void awaitAllServe(UserErrorFleet whole) {
        Fleet fleet = whole.fleet();
        for (FleetNode node : fleet.nodes()) {
            List<String> curl = List.of(
                    "curl",
                    "-sf",
                    "-m",
                    "5",
                    "--noproxy",
                    "*",
                    "--cacert",
                    root(fleet).toString(),
                    "--resolve",
                    UserErrorFleet.SITE + ":443:" + node.publicAddress(),
                    "https://" + UserErrorFleet.SITE);
            await(node + " serves")
                    .atMost(Duration.ofMinutes(3))
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> Commands.on(fleet, Fleet.CLIENTS, curl).exit() == 0);
        }
    }

    private static Path root(Fleet fleet) {
        return fleet.node(1).installed().path(InstalledNode.TRUSTED);
    }

    private static void awaitZone(Fleet fleet, Duration during, FleetNode... nodes) {
        List<String> dig = List.of("dig", "+short", "@" + PublicDns.ADDRESS, "kept.example.org");
        await().during(during)
                .atMost(TWO_MINUTES.plus(during))
                .pollInterval(Duration.ofSeconds(1))
                .until(
                        () -> Commands.on(fleet, Fleet.CLIENTS, dig)
                                .text()
                                .lines()
                                .sorted()
                                .toList(),
                        Stream.of(nodes).map(FleetNode::publicAddress).toList()::equals);
    }

    @Test
    void statusNamesTheAddressOfADeadNodeUntilTheUserHasTakenItOut() throws IOException {
        try (UserErrorFleet whole = new UserErrorFleet(directory)) {
            Fleet fleet = whole.fleet();
            awaitAllServe(whole);

            fleet.node(2).traefik().kill();
            awaitRemedy(fleet.node(1), fleet.node(2));
            fleet.node(2).traefik().start();
            fleet.network().unplug(fleet.node(3).name());
            awaitRemedy(fleet.node(1), fleet.node(3));

            whole.setRecords(
                    "home", List.of(fleet.node(1).publicAddress(), fleet.node(2).publicAddress()));
            eventually(() -> assertThat(Reports.overview(fleet.node(1)).toString())
                    .contains("\"cedar does not answer")
                    .doesNotContain("DNS"));
        }
    }

    private static void awaitRemedy(FleetNode node, FleetNode dead) {
        eventually(() -> assertThat(Reports.overview(node).toString())
                .contains("take " + dead.publicAddress() + " out of the records of " + UserErrorFleet.SITE));
    }

    @Test
    void aDeadTraefikCostsTheRecordAndAStoppedOutriderDoesNot() throws IOException {
        try (UserErrorFleet whole = new UserErrorFleet(directory)) {
            Fleet fleet = whole.fleet();
            for (FleetNode node : fleet.nodes()) {
                DnsErrors.writeSecret(node, InstalledNode.ETC + "/secrets/dns_key", Files.readString(whole.dnsKey()));
                node.installed().watcher().add("""
                        dns: {provider: rfc2136, server: '%s:53', zone: example.org, key_file: secrets/dns_key, names: [kept.example.org],
                          address: %s, withdraw_on: {unhealthy_edge: {after: 30s}}, withdraw_dead_peers: {after: 1m}}
                        """.formatted(PublicDns.ADDRESS, node.publicAddress()));
            }
            awaitAllServe(whole);
            awaitZone(fleet, Duration.ZERO, fleet.node(1), fleet.node(2), fleet.node(3));

            fleet.node(3).outrider().stop();
            fleet.node(2).traefik().kill();
            awaitZone(fleet, Duration.ZERO, fleet.node(1), fleet.node(3));
            fleet.node(2).traefik().start();
            awaitZone(fleet, Duration.ofSeconds(40), fleet.node(1), fleet.node(2), fleet.node(3));

            fleet.network().unplug(fleet.node(3).name());
            awaitZone(fleet, Duration.ZERO, fleet.node(1), fleet.node(2));
        }
    }
}
