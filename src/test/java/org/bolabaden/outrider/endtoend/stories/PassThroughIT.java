package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.ClientResponse;
import org.bolabaden.outrider.endtoend.rig.Commands;
import org.bolabaden.outrider.endtoend.rig.EchoApplication;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.NodeTraefik;
import org.bolabaden.outrider.endtoend.rig.PassthroughSites;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.endtoend.rig.WebServer;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * TCP routers and hosts with client certificates on three nodes without HAProxy, whose Traefiks are 3.0, 3.6 and 3.7.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@GuardsOrWrites
class PassThroughIT {
    private static final String TRUSTS = ", " + NodeTraefik.TRUSTS_PROXY + "}";

    @TempDir
    static Path directory;

    private static Fleet fleet;
    private static FleetNode alder;
    private static FleetNode birch;
    private static FleetNode cedar;

    @BeforeAll
    static void start() throws IOException {
        fleet = new Fleet(directory, 3);
        alder = fleet.node(1);
        birch = fleet.node(2);
        cedar = fleet.node(3);
        alder.traefik().line("3.0").entryPoints(entryPoints("db: {address: ':5432'" + TRUSTS));
        birch.traefik().line("3.6").entryPoints(entryPoints("postgres: {address: ':5432'" + TRUSTS));
        cedar.traefik().line("3.7").entryPoints(entryPoints("dns: {address: ':53/udp'}"));
        fleet.nodes().forEach(node -> node.label("visitors", PassthroughSites.tlsOptions(fleet)));
        fleet.nodes().forEach(PassThroughIT::publishKinds);
        fleet.start();
    }

    private static String[] entryPoints(String further) {
        return new String[] {"web: {address: ':80'}", "websecure: {address: ':443', asDefault: true" + TRUSTS, further};
    }

    /** The names end in the node's number: one with the node's name in it would be the node's own. */
    private static void publishKinds(FleetNode node) {
        int number = fleet.nodes().indexOf(node) + 1;
        String plain = PassthroughSites.address(node, "plain", false);
        PassthroughSites.publish(node, "store" + number);
        PassthroughSites.publish(node, "raw" + number, "", "tls: {}", plain);
        PassthroughSites.publish(node, "list" + number, "", "tls: {}, middlewares: [list" + number + "-lan]", plain);
        PassthroughSites.publish(node, "rule" + number, " && ClientIP(`10.99.0.48/28`)", "tls: {}", plain);
        Sites.publish(node, "card" + number, "tls: {options: visitors}");
    }

    @AfterAll
    static void stop() {
        if (fleet != null) {
            fleet.close();
        }
    }

    private static ClientResponse ask(Source source, FleetNode node, ClientRequest request) {
        return PassthroughSites.ask(fleet, source, node, request);
    }

    private static String outcome(ClientResponse response) {
        return response.reachedContainer()
                ? response.toString()
                : "refused " + (response.status() == 418 ? 404 : response.status());
    }

    @ParameterizedTest
    @CsvSource({"store,200,200", "raw,200,200", "list,0,200", "rule,404,200", "card,0,0", "card+,200,200"})
    void everyNodeAnswersAsTheOwnerDoes(String kind, int stranger, int lan) {
        for (int number = 1; number <= 3; number++) {
            FleetNode owner = fleet.node(number);
            ClientRequest bare = ClientRequest.of(Sites.url(kind.replace("+", "") + number));
            ClientRequest request = kind.endsWith("+") ? bare.withCertificate() : bare;
            Map.of(Source.STRANGER, stranger, Source.LAN, lan)
                    .forEach((source, status) -> Reports.eventually(() -> {
                        ClientResponse right = ask(source, owner, request);
                        assertThat(right.status() == 418 ? 404 : right.status())
                                .as("%s at its owner", request)
                                .isEqualTo(status);
                        fleet.nodes()
                                .forEach(node -> assertThat(outcome(ask(source, node, request)))
                                        .as(() -> source + ", " + request + " at " + node + ": "
                                                + Reports.discovered(node).path("passed"))
                                        .isEqualTo(outcome(right)));
                    }));
        }
    }

    @Test
    void aPassthroughNameIsWellOnceItsRouterIsReadBack() {
        for (FleetNode node : fleet.nodes()) {
            for (String site : List.of("raw1", "raw2", "raw3")) {
                Reports.eventually(() -> assertThat(node.outrider()
                                .json("/api/v1/names/" + site + ".example.org")
                                .toString())
                        .contains("Traefik on " + node.name() + " takes the request")
                        .doesNotContain("not verified", "\"failed\""));
            }
            assertThat(node.outrider().json("/api/v1/page").path("services"))
                    .extracting(row -> row.path("name").asText())
                    .contains("raw1.example.org", "raw2.example.org", "raw3.example.org");
        }
    }

    @Test
    void aConnectionThatIsReusedForAPassthroughHostGets421() {
        Sites.publish(birch, "wiki");
        for (FleetNode node : fleet.nodes()) {
            int other = (fleet.nodes().indexOf(node) + 1) % 3 + 1;
            for (String site : List.of(
                    "card" + other, "store" + other, "store" + (fleet.nodes().indexOf(node) + 1))) {
                ClientRequest reused = ClientRequest.of(Sites.url("wiki")).with("Host", site + ".example.org");

                fleet.client(Source.STRANGER).awaitStatus(421, node, reused);
            }
        }
    }

    @Test
    void anotherPortIsServedWhereANodeHasAnEntryPointThereAndToStrangersOnlyIfItsNameIsListed() {
        ClientRequest sql = ClientRequest.of("https://sql.example.org:5432/");
        fleet.services("discovery: {names: ['*.example.org']}");
        PassthroughSites.publish(
                alder, "sql", "", "entryPoints: [db], tls: {}", PassthroughSites.address(alder, "sql", false));

        Reports.eventually(
                () -> assertThat(ask(Source.LAN, birch, sql).container()).isEqualTo("sql"));
        assertThat(ask(Source.STRANGER, birch, sql).reachedContainer()).isFalse();
        Reports.awaitOutput(alder, "status", "discovery: {names: [\"*.example.org\", \"sql.example.org\"]}");

        fleet.services("discovery: {names: ['*', sql.example.org]}");

        Reports.eventually(
                () -> assertThat(ask(Source.STRANGER, birch, sql).container()).isEqualTo("sql"));
        PassthroughSites.awaitReason(cedar, "sql", "no entry point at port 5432");
        assertThat(ask(Source.STRANGER, birch, ClientRequest.of(Sites.url("sql")))
                        .reachedContainer())
                .isFalse();
    }

    @Test
    void discoveredListsWhatIsPassedThroughAndWhyTheRestStaysAtHome() {
        cedar.label("kept", """
                tcp:
                  routers:
                    ssh: {rule: 'HostSNI(`*`)', entryPoints: [web], service: store3}
                    tenants: {rule: 'HostSNIRegexp(`^t[0-9]+[.]example[.]org$`)', tls: {}, service: store3}
                    mine: {rule: 'HostSNI(`store.cedar.example.org`)', tls: {}, service: store3}
                udp:
                  routers: {resolver: {entryPoints: [dns], service: resolver}}
                  services: {resolver: {loadBalancer: {servers: [{address: '127.0.0.1:5353'}]}}}
                """);
        Reports.eventually(() ->
                assertThat(Reports.discovered(cedar).path("at_home").toString()).contains("resolver"));
        PassthroughSites.awaitServed(fleet, cedar, "store1", alder);

        String text = Reports.awaitOutput(cedar, "discovered", "resolver@file", "ssh@file");

        assertThat(text)
                .containsPattern("store1.example.org:443 +served by alder")
                .containsPattern("ssh@file .*\n.*without TLS")
                .containsPattern("tenants@file .*\n.*is a catch-all or a pattern")
                .containsPattern("mine@file .*\n.*name in it")
                .containsPattern("resolver@file .*\n.*UDP router")
                .doesNotContain("card3@file", "store3@file");
    }

    @Test
    void anHttpNameOfAnotherNodeDoesNotTakeALocalTcpRouters() {
        PassthroughSites.publish(birch, "mail");
        PassthroughSites.awaitServed(fleet, cedar, "mail", birch);

        Sites.publish(alder, "mail");
        Sites.awaitHeard(fleet, alder, birch);

        assertThat(ask(Source.STRANGER, birch, ClientRequest.of(Sites.url("mail")))
                        .seen("node"))
                .isEqualTo("birch");
        assertThat(Reports.whyNotServed(birch, alder, "mail.example.org")).contains("a TCP router of this node");
        PassthroughSites.awaitServed(fleet, cedar, "mail", alder);

        alder.unlabel("mail");

        PassthroughSites.awaitServed(fleet, cedar, "mail", birch);
        PassthroughSites.awaitServed(fleet, alder, "mail", birch);
    }

    @Test
    void aTcpRouterDoesNotGetTheNameThatAnotherNodeKeepsForClientsWithACertificate() {
        alder.label("badge", """
                http:
                  middlewares: {badge: {headers: {customRequestHeaders: {X-Outrider-Copies: this-node-only}}}}
                  routers: {badge: {rule: 'Host(`badge.example.org`)', tls: {options: visitors}, service: badge, middlewares: [badge]}}
                  services: {badge: %s}
                """.formatted(alder.service("badge")));
        Sites.awaitHeard(fleet, alder, cedar);

        PassthroughSites.publish(birch, "badge", "", "tls: {}", PassthroughSites.address(birch, "badge", false));

        PassthroughSites.awaitReason(cedar, "badge", "a router of alder takes the same name");
        assertThat(ask(Source.STRANGER, cedar, ClientRequest.of(Sites.url("badge")))
                        .reachedContainer())
                .isFalse();
    }

    @Test
    void aServiceOfServicesYamlDoesNotGoRoundTheListOfATcpRouter() {
        PassthroughSites.publish(
                birch, "safe", "", "tls: {}, middlewares: [safe-lan]", PassthroughSites.address(birch, "safe", false));
        Reports.eventually(() -> assertThat(ask(Source.LAN, cedar, ClientRequest.of(Sites.url("safe")))
                        .container())
                .isEqualTo("safe"));

        fleet.services(
                "discovery: {}\nhttp: {safe.example.org: {backends: ['%1$s']}, written.example.org: {backends: ['%1$s']}}"
                        .formatted("birch:" + EchoApplication.PORT));

        fleet.client(Source.STRANGER).awaitStatus(200, birch, Sites.url("written"));
        assertThat(ask(Source.STRANGER, birch, ClientRequest.of(Sites.url("safe")))
                        .reachedContainer())
                .isFalse();
        assertThat(ask(Source.LAN, birch, ClientRequest.of(Sites.url("safe"))).container())
                .isEqualTo("safe");
        assertThat(birch.outrider().log()).contains("your TCP router 'safe@file'");

        // A later test counts connections, to which the checks of these services would add.
        fleet.services("discovery: {}\nallow_shrink: true");
        fleet.nodes()
                .forEach(node -> Reports.eventually(
                        () -> assertThat(node.outrider().rendered()).content().doesNotContain("written.example.org")));
    }

    @Test
    void aCopyWithoutTheAddressListDoesNotStandInForTheOwner() {
        WebServer first = alder.serveContainers(9101);
        PassthroughSites.publish(alder, "vault", "", "tls: {}, middlewares: [vault-lan]", "127.0.0.1:9101");
        Reports.eventually(() -> assertThat(ask(Source.LAN, cedar, ClientRequest.of(Sites.url("vault")))
                        .seen("node"))
                .isEqualTo("alder"));
        PassthroughSites.publish(birch, "vault", "", "tls: {}", PassthroughSites.address(birch, "vault", false));
        Reports.eventually(() -> assertThat(ask(Source.LAN, birch, ClientRequest.of(Sites.url("vault")))
                        .seen("node"))
                .isEqualTo("alder"));
        Reports.awaitOutput(birch, "status", "the copy of vault.example.org on birch is closed");

        first.close();
        Sites.awaitHeard(fleet, birch, cedar);
        Sites.awaitHeard(fleet, alder, cedar);

        assertThat(PassthroughSites.entry(cedar, "vault").path("nodes").toString())
                .contains("alder")
                .doesNotContain("birch");
        assertThat(fleet.nodes())
                .noneMatch(node -> ask(Source.STRANGER, node, ClientRequest.of(Sites.url("vault")))
                        .reachedContainer());
        birch.unlabel("vault");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOlderOpenHttpsRouterIsClosedBesideAnAllowlistOfATcpRouterAndBesideMtls(boolean mtls) {
        String name = "clash-" + mtls;
        Sites.publish(birch, name);
        fleet.client(Source.STRANGER).awaitStatus(200, cedar, Sites.url(name));

        if (mtls) {
            Sites.publish(alder, name, "tls: {options: visitors}");
        } else {
            PassthroughSites.publish(
                    alder,
                    name,
                    "",
                    "tls: {}, middlewares: [" + name + "-lan]",
                    PassthroughSites.address(alder, name, false));
        }

        Reports.eventually(() -> {
            assertThat(fleet.nodes())
                    .noneMatch(node -> ask(Source.STRANGER, node, ClientRequest.of(Sites.url(name)))
                            .reachedContainer());
            assertThat(ask(Source.LAN, cedar, ClientRequest.of(Sites.url(name)).withCertificate())
                            .seen("node"))
                    .isEqualTo("alder");
        });
        birch.unlabel(name);
    }

    @Test
    void copiesFailOverWhenTheFirstStopsListeningAndWhenItsRouterGoes() {
        WebServer first = alder.serveContainers(9100);
        PassthroughSites.publish(alder, "cache", "", "tls: {}", "127.0.0.1:9100");
        PassthroughSites.awaitServed(fleet, cedar, "cache", alder);
        PassthroughSites.publish(birch, "cache", "", "tls: {}", PassthroughSites.address(birch, "cache", false));
        Reports.eventually(() ->
                assertThat(PassthroughSites.entry(alder, "cache").path("nodes")).hasSize(2));
        Sites.awaitHeard(fleet, birch, cedar);
        PassthroughSites.awaitServed(fleet, cedar, "cache", alder);

        first.close();
        PassthroughSites.awaitServed(fleet, cedar, "cache", birch);
        PassthroughSites.awaitServed(fleet, alder, "cache", birch);

        alder.serveContainers(9100);
        PassthroughSites.awaitServed(fleet, alder, "cache", alder);
        PassthroughSites.awaitServed(fleet, cedar, "cache", alder);

        alder.unlabel("cache");
        PassthroughSites.awaitServed(fleet, cedar, "cache", birch);
        PassthroughSites.awaitServed(fleet, alder, "cache", birch);
    }

    @Test
    void statusExplainAndDrainsKnowAPassthroughName() {
        PassthroughSites.publish(alder, "files");
        PassthroughSites.awaitServed(fleet, cedar, "files", alder);
        assertThat(cedar.outrider().run("drain", "files.example.org/alder:443").text())
                .contains("no other backend is healthy");
        PassthroughSites.publish(birch, "files");
        Sites.awaitHeard(fleet, birch, cedar);
        Sites.awaitHeard(fleet, birch, alder);
        assertThat(cedar.outrider().run("explain", "files.example.org").text())
                .containsPattern("→ alder:443 .*by TLS passthrough")
                .containsPattern("birch:443 .*stands by")
                .doesNotContain("for -:", "it passes its checks");
        assertThat(cedar.outrider().run("status", "--all").text()).contains("files.example.org:443");

        assertThat(cedar.outrider()
                        .run("drain", "files.example.org/alder:443", "--wait")
                        .exit())
                .isZero();

        assertThat(List.of(birch, cedar))
                .allSatisfy(node -> assertThat(ask(Source.STRANGER, node, ClientRequest.of(Sites.url("files")))
                                .seen("node"))
                        .isEqualTo("birch"));
        PassthroughSites.awaitServed(fleet, alder, "files", birch);
        assertThat(birch.outrider()
                        .run("undrain", "files.example.org/alder:443")
                        .exit())
                .isZero();
        PassthroughSites.awaitServed(fleet, cedar, "files", alder);
    }

    @Test
    void theWaitForADrainedCopyLastsWhileAConnectionIsPassedThroughToIt() {
        String copy = "tunnel.example.org/alder:443";
        PassthroughSites.publish(alder, "tunnel");
        PassthroughSites.awaitServed(fleet, cedar, "tunnel", alder);
        try (FleetClient client = fleet.newClient(Source.STRANGER)) {
            assertThat(client.ask(cedar, Sites.url("tunnel")).seen("node")).isEqualTo("alder");
            PassthroughSites.publish(birch, "tunnel");
            Sites.awaitHeard(fleet, birch, cedar);
            Sites.awaitHeard(fleet, birch, alder);

            var open = cedar.outrider().run("drain", copy, "--wait", "--timeout", "15s");

            assertThat(open.text()).contains("1 session is left after 15 s");
            assertThat(open.exit()).isOne();
            assertThat(client.ask(cedar, Sites.url("tunnel")).seen("node")).isEqualTo("alder");
        }
        assertThat(cedar.outrider().run("drain", copy, "--wait").exit()).isZero();
        cedar.outrider().run("undrain", copy);
    }

    @Test
    void explainNamesTraefiksReasonForARouterThatItRefuses() {
        birch.label(
                "typo",
                "tcp: {routers: {typo: {rule: 'HostSNI(`typo.example.org`)', entryPoints: [https], tls: {}, service: store2}}}");

        Reports.eventually(() -> assertThat(
                        birch.outrider().run("explain", "typo.example.org").text())
                .contains("Traefik on birch reports for typo@file", "entryPoint \"https\" doesn't exist"));
        birch.unlabel("typo");
    }

    @Test
    void withOneAtATimeTheStandbysNodePassesItsOwnClientsOnToo() {
        WebServer first = alder.serveContainers(9102);
        PassthroughSites.publish(alder, "books", "", "tls: {}", "127.0.0.1:9102");
        PassthroughSites.awaitServed(fleet, cedar, "books", alder);
        birch.label("turns", """
                http:
                  middlewares: {turns: {headers: {customRequestHeaders: {X-Outrider-Copies: one-at-a-time}}}}
                  routers: {turns: {rule: 'Host(`books.example.org`)', entryPoints: [web], service: noop@internal, middlewares: [turns]}}
                """);
        PassthroughSites.publish(birch, "books", "", "tls: {}", PassthroughSites.address(birch, "books", false));
        Reports.eventually(() ->
                assertThat(PassthroughSites.entry(birch, "books").path("nodes")).hasSize(2));
        Sites.awaitHeard(fleet, birch, alder);
        fleet.nodes().forEach(node -> PassthroughSites.awaitServed(fleet, node, "books", alder));
        assertThat(PassthroughSites.entry(birch, "books").path("served_by").asText())
                .isEqualTo("alder");

        first.close();
        fleet.nodes().forEach(node -> PassthroughSites.awaitServed(fleet, node, "books", birch));

        alder.serveContainers(9102);
        fleet.nodes().forEach(node -> PassthroughSites.awaitServed(fleet, node, "books", alder));
    }

    @Test
    void theNodeThatServicesYamlNamesGetsTheConnectionsOfAllNodes() {
        PassthroughSites.publish(alder, "ledger");
        PassthroughSites.awaitServed(fleet, cedar, "ledger", alder);
        PassthroughSites.publish(birch, "ledger");

        fleet.services("discovery: {}\nhttp: {ledger.example.org: {nodes: [birch]}}");

        fleet.nodes().forEach(node -> PassthroughSites.awaitServed(fleet, node, "ledger", birch));
        Reports.eventually(() -> assertThat(Reports.whyNotServed(cedar, alder, "ledger.example.org"))
                .contains("services.yaml gives ledger.example.org to birch"));
    }

    @Test
    @Order(Order.DEFAULT + 1)
    void aCopyTakesOverFromADeadTraefikAndNoNameIsPassedToOneThatIgnoresTheAddress() {
        PassthroughSites.publish(birch, "queue");
        PassthroughSites.awaitServed(fleet, alder, "queue", birch);
        PassthroughSites.publish(cedar, "queue");
        Reports.eventually(() ->
                assertThat(PassthroughSites.entry(alder, "queue").path("nodes")).hasSize(2));

        birch.traefik().kill();
        PassthroughSites.awaitServed(fleet, alder, "queue", cedar);

        // It reads the header, and takes the sender for the client.
        birch.traefik()
                .entryPoints(
                        "websecure: {address: ':443', proxyProtocol: {trustedIPs: [192.0.2.1]}}",
                        "postgres: {address: ':5432'" + TRUSTS)
                .start();
        PassthroughSites.awaitReason(alder, "list2", "--entryPoints.websecure.proxyProtocol.trustedIPs=10.99.0.11,");
        Reports.eventually(() -> assertThat(ask(Source.LAN, alder, ClientRequest.of(Sites.url("list2")))
                        .status())
                .isZero());
        Reports.eventually(() -> assertThat(Reports.whyNotServed(alder, birch, "list2.example.org"))
                .contains("proxyProtocol.trustedIPs=192.0.2.1,10.99.0.11,"));
    }

    @Test
    @Order(Order.DEFAULT + 2)
    void noConnectionLoopsWhateverTheNodesBelieve() {
        birch.traefik()
                .entryPoints(entryPoints("postgres: {address: ':5432'" + TRUSTS))
                .restart();
        PassthroughSites.publish(alder, "moved");
        PassthroughSites.publish(alder, "both");
        PassthroughSites.publish(birch, "both");
        PassthroughSites.awaitServed(fleet, cedar, "moved", alder);
        Reports.eventually(() -> List.of(alder, birch)
                .forEach(node -> assertThat(PassthroughSites.entry(node, "both").path("nodes"))
                        .hasSize(2)));
        cedar.outrider().kill();

        // cedar goes on believing in alder.
        alder.unlabel("moved");
        PassthroughSites.publish(birch, "moved");
        PassthroughSites.awaitServed(fleet, cedar, "moved", birch);

        // Each copy goes on believing in the other, and alder in birch.
        Commands.iptables(fleet, alder, "-I INPUT -s 10.99.0.12 -p tcp -m multiport --ports 9180 -j DROP");
        Commands.iptables(fleet, birch, "-I INPUT -s 10.99.0.11 -p tcp -m multiport --ports 9180 -j DROP");
        List.of(alder, birch).forEach(node -> node.unlabel("both"));
        birch.unlabel("moved");
        List.of(alder, birch).forEach(node -> PassthroughSites.awaitReason(node, "both", "has not agreed"));
        fleet.nodes().forEach(node -> node.outrider().kill());

        for (String site : List.of("moved", "both")) {
            for (FleetNode node : fleet.nodes()) {
                long before = connectionsAccepted();
                assertThat(ask(Source.STRANGER, node, ClientRequest.of(Sites.url(site)))
                                .reachedContainer())
                        .isFalse();
                assertThat(connectionsAccepted() - before)
                        .as("%s at %s", site, node)
                        .isBetween(1L, 3L);
            }
        }
        PassthroughSites.awaitServed(fleet, cedar, "store1", alder);
        fleet.nodes()
                .forEach(node -> assertThat(node.traefik().log().lines())
                        .noneMatch(line ->
                                line.contains(" ERR ") && line.matches(".*(outrider-passed|routerName=:passed).*")));
    }

    /** By all nodes together, as their kernels count them. */
    private static long connectionsAccepted() {
        return fleet.nodes().stream()
                .map(node -> Commands.on(fleet, node.name(), List.of("grep", "^Tcp: [0-9]", "/proc/net/snmp"))
                        .text())
                .mapToLong(counters -> Long.parseLong(counters.split(" ")[6]))
                .sum();
    }
}
