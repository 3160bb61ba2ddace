package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.endtoend.rig.Reports.eventually;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Phaser;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.ClientResponse;
import org.bolabaden.outrider.endtoend.rig.Commands;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.HttpMessage;
import org.bolabaden.outrider.endtoend.rig.NodeTraefik;
import org.bolabaden.outrider.endtoend.rig.ProtectedSites;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.endtoend.rig.SteadyClients;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When the PROXY hop cannot be used, birch says why and lets no stranger past access control. */
@GuardsOrWrites
@Tag("long")
class ProxyHopFailuresIT {
    private static final String OPEN = Sites.url("shop");
    private static final String[] PROTECTED = {Sites.url("list"), Sites.url("nas"), Sites.url("wiki")};

    @AutoClose
    private Fleet fleet;

    private FleetNode owner;
    private FleetNode other;

    @BeforeEach
    void twoNodes(@TempDir Path directory) throws IOException {
        fleet = new Fleet(directory, 2).withProxyHop();
        owner = fleet.node(1);
        other = fleet.node(2);
        ProtectedSites.publish(owner);
        Sites.publish(owner, "shop");
    }

    private void startWithTheHop() {
        fleet.start();
        Reports.awaitClientsAddress(fleet, other, OPEN);
        fleet.client(Source.LAN).awaitStatus(200, other, Sites.url("nas"));
    }

    private void assertAllIsRefused() {
        Reports.awaitHop(other, owner, "none");
        fleet.client(Source.STRANGER).awaitStatus(418, other, OPEN);
        for (String url : PROTECTED) {
            assertThat(fleet.client(Source.STRANGER).ask(other, url).status())
                    .as(url)
                    .isNotEqualTo(200);
        }
    }

    private String reason() {
        return Reports.hop(other, owner, "https").path("reason").asText();
    }

    @Test
    void noRequestFailsForKeptConnectionsThatTheOwnerHasLost() throws IOException {
        int kept = 20;
        Phaser together = new Phaser(kept);
        owner.serve(8111, (request, connection) -> {
            if (request.path().equals("/together")) {
                together.arriveAndAwaitAdvance();
            }
            return HttpMessage.answer(200, Map.of(), "");
        });
        Sites.publish(owner, "busy", "tls: {}", Sites.serviceAt(8111));
        Sites.publish(other, "local");
        startWithTheHop();
        fleet.client(Source.STRANGER).awaitStatus(200, other, Sites.url("busy"));
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            IntStream.range(0, kept).forEach(any -> threads.execute(() -> askAnew(Sites.url("busy") + "together")));
        }

        List<String> ports = portsOfKeptConnections();
        assertThat(ports).hasSizeGreaterThanOrEqualTo(kept);
        ports.forEach(port -> Commands.iptables(
                fleet, owner, "-A INPUT -p tcp --dport 443 --sport " + port + " -j REJECT --reject-with tcp-reset"));

        // A new Traefik has no kept connection to HAProxy, and sends no request again that fails on a new one.
        other.traefik().restart();
        eventually(() -> assertThat(askAnew(Sites.url("local"))).isEqualTo(200));

        assertThat(Stream.generate(() -> askAnew(Sites.url("busy"))).limit(kept))
                .containsOnly(200);
    }

    private int askAnew(String url) {
        try (FleetClient client = fleet.newClient(Source.STRANGER)) {
            return client.ask(other, url).status();
        }
    }

    private List<String> portsOfKeptConnections() {
        List<String> command = List.of("ss", "-Htn", "state", "established", "dst", owner.privateAddress() + ":443");
        return Commands.on(fleet, other.name(), command)
                .text()
                .lines()
                .map(line -> line.split(" +")[2].replaceFirst(".*:", ""))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {NodeTraefik.TRUSTS_HEADERS, "proxyProtocol: {trustedIPs: [192.0.2.1]}"})
    void anOwnerThatStopsTrustingTheNodesLetsNoStrangerInForAMoment(String keys) {
        startWithTheHop();
        try (SteadyClients strangers = new SteadyClients(fleet)) {
            Stream.of(PROTECTED).forEach(url -> strangers.at(other, url));
            strangers.awaitRounds(2);

            owner.traefik()
                    .entryPoints("web: {address: ':80'}", "websecure: {address: ':443', " + keys + "}")
                    .restart();
            assertAllIsRefused();
            strangers.awaitRounds(5);

            assertThat(strangers.stop())
                    .filteredOn(ClientResponse::reachedContainer)
                    .isEmpty();
        }
        assertThat(reason()).contains("proxyProtocol");
        Reports.awaitOutput(other, "status", "this node does not serve all sites of the other nodes");
    }
}
