package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.endtoend.rig.Reports.eventually;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.NodeOutrider;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** The owner's containers crash, stop and are removed, and then the owner dies. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@GuardsOrWrites
class GoneSitesIT {

    @TempDir
    static Path directory;

    private static Fleet fleet;
    private static FleetNode owner;
    private static FleetNode other;

    @BeforeAll
    static void start() throws IOException {
        fleet = Fleet.installed(directory, 2);
        owner = fleet.node(1);
        other = fleet.node(2);
        Stream.of("shop", "preview", "blog").forEach(site -> owner.docker().run(site, rule(site)));
        runLedger(owner);
        fleet.start();
        Reports.awaitClientsAddress(fleet, other, Sites.url("ledger"));
        runLedger(other);
    }

    @AfterAll
    static void stop() {
        if (fleet != null) {
            fleet.close();
        }
    }

    static String rule(String site) {
        return "traefik.http.routers.%1$s.rule=Host(`%1$s.example.org`)".formatted(site);
    }

    static void runLedger(FleetNode node) {
        node.docker()
                .run(
                        "ledger",
                        rule("ledger"),
                        "traefik.http.middlewares.one.headers.customRequestHeaders.X-Outrider-Copies=one-at-a-time",
                        "traefik.http.routers.ledger.middlewares=one");
    }

    /**
     * Stops the first copy while the other node cannot learn of that, and expects the second one to serve the owner's
     * clients.
     */
    static void assertHandsOverToAStaleNode(Fleet fleet, FleetNode owner, FleetNode other) {
        FleetClient stranger = fleet.client(Source.STRANGER);
        String url = Sites.url("ledger");
        for (FleetNode node : List.of(owner, other)) {
            eventually(() -> assertThat(node.outrider()
                            .get("/api/v1/services/ledger.example.org")
                            .body())
                    .contains("stands by"));
        }
        eventually(() -> assertThat(stranger.ask(other, url).seen("node")).isEqualTo(owner.name()));
        eventually(() -> assertThat(owner.outrider().rendered())
                .content()
                .containsPattern("(?s)\"ledger.example.org\":\\s+loadBalancer:((?!loadBalancer).)*url"));
        other.outrider().stop();

        owner.docker().stop("ledger");

        eventually(() -> assertThat(stranger.ask(owner, url).seen("node")).isEqualTo(other.name()));
    }

    /** Expects the node to answer 503 for a dead node's site, and soon without another attempt to connect. */
    static void assertAnswersAtOnce(Fleet fleet, FleetNode node, String site) {
        eventually(() -> assertThat(node.outrider().rendered()).content().contains(site + ".example.org:dead"));
        FleetClient stranger = fleet.client(Source.STRANGER);
        eventually(() -> {
            long start = System.nanoTime();
            for (int request = 0; request < 10; request++) {
                assertThat(stranger.ask(node, Sites.url(site)).status()).isEqualTo(503);
            }
            // Ten attempts to connect would take five seconds.
            assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofSeconds(3));
        });
    }

    private static String metrics(FleetNode node) {
        return node.outrider().get("/metrics").body();
    }

    @Test
    @Order(1)
    void theFirstCopysOwnClientsGetTheSecondCopyBeforeItsNodeKnows() {
        assertHandsOverToAStaleNode(fleet, owner, other);
    }

    @Test
    @Order(2)
    void aCrashedSiteIsDownUntilItIsForgottenAndARemovedOneIsNot() {
        owner.docker().runOutOfMemory("shop");
        owner.docker().remove("preview");
        other.outrider().start();

        for (FleetNode node : List.of(owner, other)) {
            eventually(() -> {
                assertThat(Reports.headline(node))
                        .as(() -> node + ": " + Reports.overview(node).path("causes"))
                        .startsWith("1 site is down: shop.example.org (on alder, Docker says that shop exited");
                assertThat(Reports.overview(node).at("/causes/0/why").asText())
                        .contains("Docker says that shop exited with code 137, killed for lack of memory");
                assertThat(metrics(node))
                        .contains("outrider_service_healthy_backends{service=\"shop.example.org\"} 0")
                        .doesNotContain("outrider_service_healthy_backends{service=\"preview.example.org\"}");
            });
        }
        try (FleetClient peer = owner.client(owner.privateAddress())) {
            String url = "http://%s:%d/api/v1/gone/shop.example.org"
                    .formatted(other.privateAddress(), NodeOutrider.API_PORT);
            assertThat(peer.ask(other, ClientRequest.of(url).by("DELETE")).status())
                    .isEqualTo(401);
        }
        assertThat(other.outrider().run("forget", "blog.example.org").text())
                .contains("these can be forgotten: shop.example.org");

        assertThat(other.outrider().run("forget", "shop.example.org").text())
                .contains("is forgotten until", "in force on ", "saved for a restart");

        for (FleetNode node : List.of(owner, other)) {
            eventually(() -> assertThat(Reports.headline(node)).isEqualTo("All is well"));
            assertThat(node.outrider().log())
                    .containsPattern("route_forgotten.*shop.example.org")
                    .doesNotContainPattern("route_lost.*preview");
        }
    }

    @Test
    @Order(3)
    void aDeadNodesOnlyCopyAnswers503AtOnceAndServesWhenTheNodeIsBack() {
        Reports.awaitClientsAddress(fleet, other, Sites.url("blog"));
        fleet.network().unplug(owner.name());

        assertAnswersAtOnce(fleet, other, "blog");

        fleet.network().plug(owner.name());
        fleet.client(Source.STRANGER).awaitStatus(200, other, Sites.url("blog"));
    }
}
