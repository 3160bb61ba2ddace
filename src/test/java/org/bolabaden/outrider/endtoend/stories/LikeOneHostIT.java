package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.ClientResponse;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.NodeTraefik;
import org.bolabaden.outrider.endtoend.rig.ProtectedSites;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Over the PROXY hop a client gets at every node what he gets at the owner, and the application sees the same request.
 */
@GuardsOrWrites
class LikeOneHostIT {
    private static final String KEYS = NodeTraefik.TRUSTS_PROXY + ", forwardedHeaders: {trustedIPs: [127.0.0.1, "
            + Source.CDN.address() + ", " + Fleet.NODE_ADDRESSES + "]}";
    private static final String PLAIN = "http://blog.example.org/";

    @TempDir
    static Path directory;

    private static Fleet fleet;
    private static FleetNode owner;
    private static List<FleetNode> others;

    @BeforeAll
    static void start() throws IOException {
        fleet = new Fleet(directory, 3).withProxyHop();
        owner = fleet.node(1);
        others = fleet.nodes().subList(1, 3);
        fleet.nodes()
                .forEach(node -> node.traefik()
                        .entryPoints(
                                "web: {address: ':80', " + KEYS + "}", "websecure: {address: ':443', " + KEYS + "}"));
        ProtectedSites.publish(owner);
        owner.label("limits", """
                http:
                  middlewares:
                    by-depth: {rateLimit: {average: 1, period: 1h, burst: 2, sourceCriterion: {ipStrategy: {depth: 1}}}}
                """);
        Sites.publish(owner, "forum", "tls: {}, middlewares: [by-depth]");
        Sites.publish(owner, "blog", "entryPoints: [web]");
        fleet.start();
        for (FleetNode node : others) {
            Reports.awaitClientsAddress(fleet, node, Sites.url("open"));
            Reports.awaitClientsAddress(fleet, node, PLAIN);
            Sites.awaitHeard(fleet, owner, node);
        }
    }

    @AfterAll
    static void stop() {
        if (fleet != null) {
            fleet.close();
        }
    }

    /**
     * The status and the request as the application saw it, without Outrider's own headers and the name of Traefik's
     * machine.
     */
    private static List<String> outcome(ClientResponse response) {
        if (response.status() == 404 || response.status() == 418) {
            return List.of("no router");
        }
        Stream<String> lines =
                response.body().lines().filter(line -> !line.matches("(x-outrider-|x-forwarded-server=).*"));
        return Stream.concat(Stream.of("status " + response.status()), lines).toList();
    }

    private static void assertLikeAtTheOwner(ClientRequest request) {
        for (Source source : Source.values()) {
            FleetClient client = fleet.client(source);
            List<String> right = outcome(client.ask(owner, request));
            for (FleetNode node : others) {
                assertThat(outcome(client.ask(node, request)))
                        .as("%s, %s at %s", source, request, node)
                        .isEqualTo(right);
            }
        }
    }

    @ParameterizedTest
    @MethodSource("org.bolabaden.outrider.endtoend.rig.ProtectedSites#urls")
    void aGuardJudgesTheVisitorAsAtTheOwner(String url) {
        ProtectedSites.assertProtectedAtTheOwner(fleet, owner, url);

        assertLikeAtTheOwner(ClientRequest.of(url));
        assertLikeAtTheOwner(ClientRequest.of(url).loggedIn());
        assertLikeAtTheOwner(ClientRequest.of(url).with("X-Forwarded-For", Source.LAN.address()));
        assertLikeAtTheOwner(ClientRequest.of(url).with("X-Forwarded-For", Source.LAN.address() + " \", 203.0.113.9"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a/b?c=d&e=%20f", "a//b", "a/../b", "caf%C3%A9", "doc/a%2Fb", "?"})
    void thePathArrivesAsAtTheOwner(String path) {
        assertLikeAtTheOwner(ClientRequest.of(Sites.url("open") + path));
        assertLikeAtTheOwner(ClientRequest.of(PLAIN + path).by("POST"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"OPEN.Example.org", "open.example.org:443"})
    void theHostArrivesAsItWasWritten(String host) {
        assertLikeAtTheOwner(ClientRequest.of(Sites.url("open")).with("Host", host));
    }

    @ParameterizedTest
    @CsvSource({
        "X-Forwarded-For, '203.0.113.5, 203.0.113.6'",
        "X-Real-Ip, 10.99.0.50",
        "X-Forwarded-Proto, http",
        "X-Forwarded-Host, other.example.org"
    })
    void forwardedHeadersAreBelievedOfTheCdnAlone(String header, String value) {
        assertLikeAtTheOwner(ClientRequest.of(Sites.url("open")).with(header, value));
    }

    @Test
    void aTunnelThatEndsTlsOnAnyNodeHandsOnTheClientAndHisScheme() {
        ClientRequest request =
                ClientRequest.of(PLAIN).with("X-Forwarded-Proto", "https").with("X-Forwarded-For", "203.0.113.23");
        for (FleetNode node : fleet.nodes()) {
            try (FleetClient tunnel = node.client("127.0.0.1")) {
                ClientResponse response = tunnel.askAt("127.0.0.1", request);

                assertThat(response.seen("x-forwarded-proto"))
                        .as("%s: %s", node, response)
                        .isEqualTo("https");
                assertThat(response.seen("x-forwarded-for")).isEqualTo("203.0.113.23, 127.0.0.1");
            }
        }
    }

    @Test
    void aRateLimitCountsEachClientOfTheCdnApartAndOverAllNodes() {
        AtomicInteger clients = new AtomicInteger();
        // Traefik forgets its counts whenever it loads a file. Each attempt has twelve new clients, and all must be
        // counted.
        Reports.eventually(() -> {
            for (int count = 0; count < 12; count++) {
                ClientRequest request = ClientRequest.of(Sites.url("forum"))
                        .with("X-Forwarded-For", "203.0.113." + (1 + clients.getAndIncrement() % 250));

                assertThat(fleet.nodes().reversed().stream()
                                .map(node -> fleet.client(Source.CDN)
                                        .ask(node, request)
                                        .status()))
                        .containsExactly(200, 200, 429);
            }
        });
    }

    @Test
    void lintHasNoRemedyOnAddresses() {
        for (FleetNode node : fleet.nodes().subList(0, 2)) {
            assertThat(node.outrider().run("lint").text()).doesNotContain("trustedIPs", "by-depth", "trusted proxies");
        }
    }
}
