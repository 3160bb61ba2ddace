package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.Answer;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.GuardedSites;
import org.bolabaden.outrider.endtoend.rig.NodeTraefik;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.endtoend.rig.Visit;
import org.bolabaden.outrider.endtoend.rig.Visitor;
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
        GuardedSites.publish(owner);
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
    private static List<String> outcome(Answer response) {
        if (response.status() == 404 || response.status() == 418) {
            return List.of("no router");
        }
        Stream<String> lines =
                response.body().lines().filter(line -> !line.matches("(x-outrider-|x-forwarded-server=).*"));
        return Stream.concat(Stream.of("status " + response.status()), lines).toList();
    }

    private static void assertLikeAtTheOwner(Visit visit) {
        for (Source source : Source.values()) {
            Visitor client = fleet.client(source);
            List<String> right = outcome(client.ask(owner, visit));
            for (FleetNode node : others) {
                assertThat(outcome(client.ask(node, visit)))
                        .as("%s, %s at %s", source, visit, node)
                        .isEqualTo(right);
            }
        }
    }

    @ParameterizedTest
    @MethodSource("org.bolabaden.outrider.endtoend.rig.GuardedSites#urls")
    void aGuardJudgesTheVisitorAsAtTheOwner(String url) {
        GuardedSites.assertGuardedAtTheOwner(fleet, owner, url);

        assertLikeAtTheOwner(Visit.of(url));
        assertLikeAtTheOwner(Visit.of(url).loggedIn());
        assertLikeAtTheOwner(Visit.of(url).with("X-Forwarded-For", Source.LAN.address()));
        assertLikeAtTheOwner(Visit.of(url).with("X-Forwarded-For", Source.LAN.address() + " \", 203.0.113.9"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a/b?c=d&e=%20f", "a//b", "a/../b", "caf%C3%A9", "doc/a%2Fb", "?"})
    void thePathArrivesAsAtTheOwner(String path) {
        assertLikeAtTheOwner(Visit.of(Sites.url("open") + path));
        assertLikeAtTheOwner(Visit.of(PLAIN + path).by("POST"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"OPEN.Example.org", "open.example.org:443"})
    void theHostArrivesAsItWasWritten(String host) {
        assertLikeAtTheOwner(Visit.of(Sites.url("open")).with("Host", host));
    }

    @ParameterizedTest
    @CsvSource({
        "X-Forwarded-For, '203.0.113.5, 203.0.113.6'",
        "X-Real-Ip, 10.99.0.50",
        "X-Forwarded-Proto, http",
        "X-Forwarded-Host, other.example.org"
    })
    void forwardedHeadersAreBelievedOfTheCdnAlone(String header, String value) {
        assertLikeAtTheOwner(Visit.of(Sites.url("open")).with(header, value));
    }

    @Test
    void aTunnelThatEndsTlsOnAnyNodeHandsOnTheClientAndHisScheme() {
        Visit visit = Visit.of(PLAIN).with("X-Forwarded-Proto", "https").with("X-Forwarded-For", "203.0.113.23");
        for (FleetNode node : fleet.nodes()) {
            try (Visitor tunnel = node.client("127.0.0.1")) {
                Answer response = tunnel.askAt("127.0.0.1", visit);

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
                Visit visit = Visit.of(Sites.url("forum"))
                        .with("X-Forwarded-For", "203.0.113." + (1 + clients.getAndIncrement() % 250));

                assertThat(fleet.nodes().reversed().stream()
                                .map(node -> fleet.client(Source.CDN)
                                        .ask(node, visit)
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
