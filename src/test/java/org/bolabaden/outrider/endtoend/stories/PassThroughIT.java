package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.endtoend.rig.Reports.eventually;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.ClientResponse;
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
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * TCP routers and hosts with client certificates on three nodes without HAProxy, whose Traefiks are 3.0, 3.6 and 3.7.
 */
@GuardsOrWrites
class PassThroughIT {
    private static final String TRUSTS = ", " + NodeTraefik.TRUSTS_NODES + "}";

    @TempDir
    static Path directory;

    @AutoClose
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
    void anotherPortIsServedWhereANodeHasAnEntryPointThereAndOnlyIfItsNameIsListed() {
        ClientRequest sql = ClientRequest.of("https://sql.example.org:5432/");
        fleet.services("discovery: {names: ['*.example.org']}");
        PassthroughSites.publish(
                alder, "sql", "", "entryPoints: [db], tls: {}", PassthroughSites.address(alder, "sql", false));

        Reports.awaitCause(birch, "sql.example.org", "well closed_by_default");
        Reports.awaitCause(alder, "sql.example.org", "well closed_by_default");
        assertThat(ask(Source.STRANGER, birch, sql).reachedContainer()).isFalse();
        assertThat(ask(Source.LAN, birch, sql).reachedContainer()).isFalse();

        fleet.services("discovery: {names: ['*', sql.example.org]}");

        Reports.eventually(
                () -> assertThat(ask(Source.STRANGER, birch, sql).container()).isEqualTo("sql"));

        assertThat(ask(Source.STRANGER, birch, ClientRequest.of(Sites.url("sql")))
                        .reachedContainer())
                .isFalse();
    }

    @Test
    void routersWithoutASharedServerNameAreListedAsLocal() {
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

        eventually(() -> assertThat(Reports.discovered(cedar).path("at_home").findValuesAsText("router"))
                .contains("ssh@file", "tenants@file", "mine@file", "resolver@file")
                .doesNotContain("card3@file", "store3@file"));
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
    @Tag("long")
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
    @Tag("long")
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
}
