package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bolabaden.outrider.blackbox.Artefact;
import org.bolabaden.outrider.blackbox.Pki;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.ClientResponse;
import org.bolabaden.outrider.endtoend.rig.Container;
import org.bolabaden.outrider.endtoend.rig.EchoApplication;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.InstalledNode;
import org.bolabaden.outrider.endtoend.rig.OpenSessions;
import org.bolabaden.outrider.endtoend.rig.PassthroughSites;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.endtoend.rig.WebServer;
import org.bolabaden.outrider.released.ReleasedProgram;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two installed nodes each have a copy of a {@code one-at-a-time} ledger and of a {@code single} vault, and each copy
 * asks by all four kinds of label. Birch has the holders. Alder begins with the last release.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@GuardsOrWrites
@Tag("long")
class HoldersIT {
    private static final Application LEDGER = new Application("ledger", "one-at-a-time", 7000, 9301);
    private static final Application VAULT = new Application("vault", "single", 7001, 9302);
    private static final Application SAFE = new Application("safe", "single", 7002, 9303);
    private static final String NO_CONTAINER = "no container";

    private static Fleet fleet;
    private static FleetNode alder;
    private static FleetNode birch;
    private static WebServer firstLedger;
    private static WebServer firstVault;

    private record Application(String name, String copies, int port, int published) {
        void runOn(FleetNode node) {
            node.docker()
                    .run(new Container(
                                    name,
                                    URI.create(node.container(name)).getHost(),
                                    Map.of(
                                            "traefik.enable",
                                            "true",
                                            "outrider.copies",
                                            copies,
                                            "outrider.tcp",
                                            port + ":" + EchoApplication.PORT,
                                            "outrider.http",
                                            name + "-site.example.org",
                                            "traefik.http.routers." + name + ".rule",
                                            "Host(`" + name + ".example.org`)",
                                            "traefik.tcp.routers." + name + ".rule",
                                            "HostSNI(`" + name + "-passed.example.org`)",
                                            "traefik.tcp.routers." + name + ".entrypoints",
                                            "websecure",
                                            "traefik.tcp.routers." + name + ".tls",
                                            "true"))
                            .publishedAt(published));
        }

        String atPort() {
            return "http://example.org:" + port + "/";
        }

        List<String> urls() {
            return List.of(atPort(), Sites.url(name), Sites.url(name + "-site"), Sites.url(name + "-passed"));
        }
    }

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        fleet = Fleet.installed(directory, 2);
        alder = fleet.node(1);
        birch = fleet.node(2);
        firstLedger = birch.serveContainers(LEDGER.published());
        alder.serveContainers(LEDGER.published());
        firstVault = birch.serveContainers(VAULT.published());
        alder.serveContainers(VAULT.published());
        LEDGER.runOn(birch);
        VAULT.runOn(birch);
        alder.outrider().program(ReleasedProgram.command());
        fleet.start();
    }

    @AfterAll
    static void stop() {
        if (fleet != null) {
            fleet.close();
        }
    }

    /** Asks on several new connections, since a pool would give one of them to the other copy, and on a kept one. */
    private static void awaitAnswers(Application application, String expected) {
        for (FleetNode node : fleet.nodes()) {
            for (String url : application.urls()) {
                Reports.eventually(() -> assertThat(Stream.concat(
                                        Stream.generate(() -> PassthroughSites.ask(
                                                        fleet, Source.LAN, node, ClientRequest.of(url)))
                                                .limit(3),
                                        Stream.of(fleet.client(Source.LAN).ask(node, application.atPort())))
                                .map(response -> response.reachedContainer() ? response.seen("node") : NO_CONTAINER))
                        .as(() -> url + " at " + node + ": "
                                + Reports.overview(node).path("causes"))
                        .containsOnly(expected));
            }
        }
    }

    /** Waits until each node's Traefik leads long connections through HAProxy. */
    private static void awaitRelays(FleetNode inTurn) {
        for (FleetNode node : fleet.nodes()) {
            Reports.eventually(() -> {
                assertThat(Reports.overview(node).toString())
                        .contains("WebSockets of ledger-site.example.org at this node can outlast")
                        .doesNotContain("WebSockets of ledger.example.org", "connections to ledger-passed");
                assertThat(node.haproxy().rendered()).content().contains("ledger.example.org:websockets");
                ClientResponse upgraded =
                        PassthroughSites.ask(fleet, Source.STRANGER, node, OpenSessions.upgrade(Sites.url("ledger")));
                assertThat(List.of(
                                upgraded.seen("node"),
                                upgraded.seen("x-outrider-hop"),
                                upgraded.seen("x-forwarded-for")))
                        .containsExactly(inTurn.name(), "1", Source.STRANGER.address());
                assertThat(tcpRouters(node)).contains(node.equals(inTurn) ? ":passed:back:127." : ":passed:to:127.");
            });
        }
    }

    /**
     * Opens sessions that last while the turn stays. A check that fails on a busy machine may pass it, so they are
     * opened again then.
     */
    private static OpenSessions sessionsWithLedgerOn(FleetNode inTurn) {
        List<OpenSessions> tries = new ArrayList<>();
        Reports.eventually(() -> {
            tries.forEach(OpenSessions::close);
            awaitRelays(inTurn);
            assertThatCode(() -> tries.add(new OpenSessions(fleet, "ledger", "ledger-passed")))
                    .doesNotThrowAnyException();
            awaitRelays(inTurn);
            assertThat(tries.getLast().open()).hasSize(4);
        });
        return tries.getLast();
    }

    private static String tcpRouters(FleetNode node) throws IOException {
        String key = Files.readString(node.dynamic().resolve("bolabaden-api.yaml"))
                .replaceFirst("(?s).*(Bearer [0-9a-f]{48}).*", "$1");
        try (FleetClient local = node.client("127.0.0.1")) {
            return local.askAt(
                            "127.0.0.1",
                            ClientRequest.of("http://localhost:8082/api/tcp/routers?search=ledger")
                                    .with("Authorization", key))
                    .body();
        }
    }

    private static void awaitWords(String path, String... words) {
        fleet.nodes()
                .forEach(node -> Reports.eventually(
                        () -> assertThat(node.outrider().get(path).body()).contains(words)));
    }

    @Test
    @Order(1)
    void aNodeOfTheLastReleaseServesTheHoldersAndItsCopyStandsBy() {
        awaitAnswers(VAULT, "birch");
        awaitAnswers(LEDGER, "birch");

        LEDGER.runOn(alder);

        awaitWords("/api/v1/services/ledger.example.org", "stands by");
        awaitAnswers(LEDGER, "birch");
    }

    @Test
    @Order(2)
    void aMixedFleetServesTheSingleSitesAndPortsOfBothNodes() {
        alder.serveContainers(SAFE.published());
        SAFE.runOn(alder);

        awaitAnswers(SAFE, "alder");
        awaitAnswers(VAULT, "birch");
    }

    @Test
    @Order(3)
    void afterTheUpgradeAllNamesAndKeptConnectionsFollowOneTurn() {
        alder.outrider().stop();
        alder.outrider().program(Artefact.command()).start();
        awaitWords("/api/v1/overview", "ledger has failed over to a standby copy");
        awaitAnswers(LEDGER, "birch");
        awaitAnswers(SAFE, "alder");

        firstLedger.close();
        awaitAnswers(LEDGER, "alder");
        for (FleetNode node : fleet.nodes()) {
            ClientRequest direct = ClientRequest.of(Sites.url("ledger-site"))
                    .with("Host", "ledger-site." + node.name() + ".example.org");
            Reports.eventually(
                    () -> assertThat(fleet.client(Source.LAN).ask(node, direct).seen("node"))
                            .isEqualTo("alder"));
        }

        try (OpenSessions withStandIn = sessionsWithLedgerOn(alder)) {
            birch.serveContainers(LEDGER.published());
            Reports.eventually(() -> assertThat(withStandIn.open()).isEmpty());
        }
        awaitAnswers(LEDGER, "birch");
        assertThat(alder.outrider().log()).contains("turn_passed");
    }

    @Test
    @Order(4)
    void aDrainPassesTheTurnAndLeavesTheSingleHolderServingBesideItsRefusedCopy() throws IOException {
        VAULT.runOn(alder);
        awaitWords(
                "/api/v1/overview",
                "a second copy of vault on alder is denied traffic",
                "a second copy of vault.example.org on alder");

        awaitAnswers(VAULT, "birch");
        try (OpenSessions withLedger = sessionsWithLedgerOn(birch);
                OpenSessions withVault = new OpenSessions(fleet, "vault", "vault-passed")) {
            assertThat(birch.outrider().run("drain", "birch").text())
                    .contains(
                            "no other copy can take over",
                            "vault.example.org",
                            "vault-site.example.org",
                            "vault-passed.example.org")
                    .doesNotContain("ledger");
            Pki.Programs.Ended drained = birch.outrider().run("drain", "birch", "--accept-downtime");

            assertThat(drained.exit()).as(drained.text()).isZero();
            Reports.eventually(() -> assertThat(withLedger.open()).isEmpty());
            assertThat(withVault.open()).hasSize(4);
        }
        awaitAnswers(LEDGER, "alder");
        awaitAnswers(VAULT, "birch");
    }

    @Test
    @Order(5)
    void noCopyStandsInForACrashedHolderUntilItIsForgottenAndThenTheOldOneIsRefused() {
        birch.docker().runOutOfMemory("vault");
        firstVault.close();
        // Another program takes the published port.
        birch.serveContainers(VAULT.published());

        awaitAnswers(VAULT, NO_CONTAINER);
        Reports.eventually(
                () -> assertThat(birch.outrider().get("/api/v1/services/vault").body())
                        .doesNotContain("birch:" + VAULT.published()));

        assertThat(alder.outrider().run("forget", "vault").exit()).isZero();
        awaitAnswers(VAULT, "alder");

        birch.docker().start("vault");
        awaitWords("/api/v1/overview", "a second copy of vault.example.org on birch");
        awaitAnswers(VAULT, "alder");
        fleet.nodes().forEach(node -> assertThat(node.outrider().log()).doesNotContain("output_rejected"));
    }

    @Test
    @Order(6)
    void afterABootTheHoldersNodeAsksForHalfAMinuteAndThenGoesByItsOwnRecord() {
        fleet.nodes().forEach(node -> node.outrider().stop());
        for (FleetNode node : fleet.nodes()) {
            node.reboot();
            node.traefik().start();
            node.haproxy().start();
            assertThat(isServed(node, VAULT.atPort())).isFalse();
        }

        alder.outrider().start();
        Reports.eventually(() ->
                assertThat(Reports.overview(alder).toString()).contains("vault is unavailable through this node"));

        // Birch has no Outrider, so its HAProxy ends the wait by itself.
        Reports.eventually(() -> assertThat(isServed(birch, VAULT.atPort())).isTrue());
        Reports.eventually(() -> {
            assertThat(Reports.overview(alder).toString())
                    .contains("vault is served by the copy that this node last knew as active");
            assertThat(VAULT.urls()).allMatch(url -> isServed(alder, url));
        });

        birch.outrider().start();
        awaitAnswers(VAULT, "alder");
    }

    @Test
    @Order(7)
    void anUpdateOfASingleSiteNeedsNoOutriderToFinish() {
        runNotes(alder, "notes", "");
        awaitNotes("alder");
        alder.docker().remove("notes");
        awaitNotes(NO_CONTAINER);
        Path record = birch.installed().path(InstalledNode.STATE + "/outrider/holders.json");
        Reports.eventually(() -> assertThat(record).content().contains("removed"));

        alder.outrider().stop();
        try {
            runNotes(alder, "notes", "");
            awaitNotes("alder");
        } finally {
            alder.outrider().start();
        }
        Reports.eventually(() -> assertThat(record).content().doesNotContain("removed"));
    }

    @Test
    @Order(8)
    void theSameRouterWithAnotherRuleIsARival() {
        runNotes(birch, "notes", " && !PathPrefix(`/admin`)");

        awaitWords("/api/v1/overview", "a second copy of notes.example.org on birch is denied traffic");
        Reports.eventually(
                () -> assertThat(List.of(notesAt(alder), notesAt(birch))).containsExactly("alder", NO_CONTAINER));

        birch.docker().remove("notes");
        awaitNotes("alder");
    }

    @Test
    @Order(9)
    void aSecondProjectBesideTheHolderGetsNoClientAndDoesNotOutliveIt() {
        runNotes(alder, "notes2", "");
        awaitWords("/api/v1/overview", "a second copy of notes.example.org on alder is denied traffic");
        awaitNotes("alder");
        for (int request = 0; request < 10; request++) {
            assertThat(PassthroughSites.ask(fleet, Source.LAN, alder, ClientRequest.of(Sites.url("notes")))
                            .container())
                    .isEqualTo("notes");
        }

        alder.docker().remove("notes");
        awaitWords("/api/v1/overview", "notes.example.org is down: the copy on alder is denied traffic");
        awaitNotes(NO_CONTAINER);

        assertThat(birch.outrider().run("forget", "notes.example.org").exit()).isZero();
        awaitNotes("alder");
    }

    private static void runNotes(FleetNode node, String project, String moreOfTheRule) {
        node.docker()
                .run(
                        project,
                        "com.docker.compose.project=" + project,
                        "outrider.copies=single",
                        "traefik.http.routers.notes.rule=Host(`notes.example.org`)" + moreOfTheRule,
                        "traefik.http.services.notes.loadbalancer.server.port=" + EchoApplication.PORT);
    }

    private static String notesAt(FleetNode node) {
        ClientResponse response = PassthroughSites.ask(fleet, Source.LAN, node, ClientRequest.of(Sites.url("notes")));
        return response.reachedContainer() ? response.seen("node") : NO_CONTAINER;
    }

    private static void awaitNotes(String expected) {
        Reports.eventually(
                () -> assertThat(fleet.nodes()).map(HoldersIT::notesAt).containsOnly(expected));
    }

    @Test
    @Order(10)
    void withoutHaproxyTheNodesGoOnServingAndSayThatSessionsMayLast() {
        fleet.nodes().forEach(node -> node.haproxy().kill());

        awaitWords(
                "/api/v1/overview",
                "WebSockets of ledger.example.org at this node can outlast",
                "connections to ledger-passed.example.org at this node can outlast");
        Reports.eventually(() -> assertThatCode(() -> new OpenSessions(fleet, "ledger", "ledger-passed").close())
                .doesNotThrowAnyException());
    }

    private static boolean isServed(FleetNode node, String url) {
        return PassthroughSites.ask(fleet, Source.LAN, node, ClientRequest.of(url))
                .reachedContainer();
    }
}
