package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bolabaden.outrider.features.fleet.traefik.TraefikProcess;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * What one node serves, every node serves: three nodes, each with a Traefik of its own and no service in services.yaml.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@GuardsOrWrites
class DiscoveryIT {
    private static final int PORT = Sidecar.freePort();
    private static final List<LabelledNode> NODES = new ArrayList<>();

    @TempDir
    static Path directory;

    @BeforeAll
    static void threeNodes() throws IOException {
        Pki pki = new Pki(directory.resolve("authority"));
        for (String name : List.of("node1", "node2", "node3")) {
            NODES.add(new LabelledNode(name, directory, pki));
        }
        NODES.forEach(node -> node.join(NODES));
        NODES.forEach(node -> node.sidecar().awaitAnswer());
    }

    @AfterAll
    static void stop() {
        NODES.forEach(LabelledNode::close);
        NODES.clear();
    }

    private static LabelledNode node(int number) {
        return NODES.get(number - 1);
    }

    private static String rule(String host) {
        return "Host(`" + host + "`)";
    }

    /** Waits until clients of each node get that. */
    private static void awaitEverywhere(String host, String path, String response, String... options) {
        NODES.forEach(node -> await(node.name())
                .atMost(Sidecar.TIMEOUT)
                .until(() -> node.request(host, path, options), response::equals));
    }

    private static Set<String> answers(int node, String host, int requests) {
        return IntStream.range(0, requests)
                .mapToObj(request -> node(node).request(host, "/"))
                .collect(Collectors.toSet());
    }

    /** Sends requests to a node until that answers; each client before is served too. */
    private static void awaitWithoutLoss(int number, String host, String response) {
        await(node(number).name()).atMost(Sidecar.TIMEOUT).until(() -> {
            String got = node(number).request(host, "/");
            assertThat(got).contains(" on node");
            return got.equals(response);
        });
    }

    @Test
    void everyNodeAnswersForANameOfOneAndAsksForItsLogin() {
        String host = "login.example.org";
        node(1).run("wiki", rule(host), "127.0.0.21", PORT, "login");

        awaitEverywhere(host, "/", "wiki on node1", "-u", "me:password");
        NODES.forEach(node -> {
            assertThat(node.request(host, "/")).isEqualTo("401");
            assertThat(node.request(host, "/", "-H", "X-Outrider-Hop: 1")).isEqualTo("401");
        });
        assertThat(node(3).sidecar().get("/api/v1/discovered").body())
                .contains("\"nodes\":[\"node1\"]", "\"login\":true");
    }

    @Test
    void pathsOfAHostMayLiveOnDifferentNodes() {
        String host = "paths.example.org";
        node(1).run("site", rule(host), "127.0.0.22", PORT);
        node(2).run("api", rule(host) + " && PathPrefix(`/api`)", "127.0.0.23", PORT);

        awaitEverywhere(host, "/", "site on node1");
        awaitEverywhere(host, "/api", "api on node2");
    }

    @Test
    void whereItStillRunsClientsGoWhenItIsStopped() {
        String host = "shop.example.org";
        node(1).run("shop", rule(host), "127.0.0.24", PORT);
        node(2).run("shop", rule(host), "127.0.0.25", PORT);
        await().atMost(Sidecar.TIMEOUT).until(() -> !node(3).request(host, "/").equals("404"));
        awaitWithoutLoss(3, host, "shop on node1");
        awaitWithoutLoss(3, host, "shop on node2");

        node(2).forget("shop");
        awaitWithoutLoss(2, host, "shop on node1");
        assertThat(answers(3, host, 20)).containsExactly("shop on node1");

        node(1).forget("shop");
        awaitEverywhere(host, "/", "503");
    }

    @Test
    void whatIsDrainedCanBeStoppedWithoutALossForItsNodeSendsClientsOn() throws IOException, InterruptedException {
        String host = "drained.example.org";
        node(1).run("drained", rule(host), "127.0.0.30", PORT);
        node(2).run("drained", rule(host), "127.0.0.31", PORT);
        String backend = host + "/127.0.0.1:" + node(1).traefik().port("websecure");
        node(1).awaitHealthy(host, 2);

        assertThat(Artefact.runIn(node(1).sidecar().directory(), "drain", backend, "--wait")
                        .exit())
                .isZero();
        node(1).stop("drained");
        assertThat(answers(1, host, 20)).containsExactly("drained on node2");

        node(1).run("drained", rule(host), "127.0.0.30", PORT);
        node(1).awaitHealthy(host, 2);
        assertThat(answers(1, host, 20)).containsExactly("drained on node2");
        node(1).sidecar().undrain(backend);
        awaitWithoutLoss(1, host, "drained on node1");
    }

    @Test
    void aDrainOnAnotherNodeWaitsForTheRequestThatAContainerStillAnswers() throws IOException, InterruptedException {
        String host = "held.example.org";
        try (HoldingBackend container = new HoldingBackend("held on node1", "127.0.0.60", PORT)) {
            node(1).label("held", rule(host), "127.0.0.60:" + PORT);
            node(2).run("held", rule(host), "127.0.0.61", PORT);
            String backend = host + "/127.0.0.1:" + node(1).traefik().port("websecure");
            node(1).awaitHealthy(host, 2);
            node(2).awaitHealthy(host, 2);
            CompletableFuture<String> request =
                    container.inBackground(() -> node(1).request(host, "/held", "-m", "120"));
            await().atMost(Sidecar.TIMEOUT).until(container::isHolding);

            node(2).sidecar().drain(backend);
            await().atMost(Sidecar.TIMEOUT)
                    .untilAsserted(() -> assertThat(node(2).sidecar()
                                    .get("/api/v1/drains")
                                    .json()
                                    .at("/0/peers"))
                            .anySatisfy(peer -> {
                                assertThat(peer.path("node").asText()).isEqualTo("node1");
                                assertThat(peer.path("serving").asBoolean()).isFalse();
                                assertThat(peer.path("sessions").asInt()).isOne();
                            }));
            container.release();

            assertThat(Artefact.runIn(node(2).sidecar().directory(), "drain", backend, "--wait")
                            .exit())
                    .isZero();
            assertThat(request).succeedsWithin(Sidecar.TIMEOUT).isEqualTo("held on node1");
            node(2).sidecar().undrain(backend);
        }
    }

    /** The login answers as ever: only the node that has the container can tell. */
    @Test
    void aDeadContainerBehindALoginGetsNoClientsOfItsNode() {
        String host = "guarded.example.org";
        Nginx here = node(1).run("guarded", rule(host), "127.0.0.36", PORT, "login");
        node(2).run("guarded", rule(host), "127.0.0.37", PORT, "login");
        node(1).awaitHealthy(host, 2);

        here.kill();
        await().atMost(Sidecar.TIMEOUT)
                .until(() -> node(1).request(host, "/", "-u", "me:password"), "guarded on node2"::equals);
    }

    /** The owner's list sees the third node, whose own file for Traefik knows of no list. */
    @Test
    void aListOfAddressesHoldsAtAnEdgeWhoseSidecarIsStopped() {
        String host = "nearby.example.org";
        node(1).run("nearby", rule(host), "127.0.0.35", PORT);
        awaitEverywhere(host, "/", "nearby on node1");

        node(3).sidecar().stop();
        node(1).pass("nearby", "nearby");
        await().atMost(Sidecar.TIMEOUT).until(() -> node(3).request(host, "/"), "418"::equals);
        await().atMost(Sidecar.TIMEOUT).until(() -> node(2).request(host, "/"), "nearby on node1"::equals);

        node(3).sidecar().launch();
        awaitEverywhere(host, "/", "nearby on node1");
    }

    @Test
    void whoWaitsForEventsOfANodeHearsThemAtOnceAndIsNotAnsweredBefore() throws IOException, InterruptedException {
        String host = "news.example.org";
        Instant began = Instant.now();
        node(1).run("news", rule(host), "127.0.0.29", PORT);

        String tag = "";
        String said = "";
        int questions = 0;
        for (; !said.contains(host); questions++) {
            HttpResponse<String> response = node(1).sidecar().askAsPeer(tag, Duration.ofSeconds(50));
            tag = response.headers().firstValue("ETag").orElseThrow();
            said = response.body();
        }

        assertThat(questions).isLessThan(10);
        assertThat(Duration.between(began, Instant.now())).isLessThan(Duration.ofSeconds(40));
    }

    @Test
    void anApiThatIsAwayOrSilentOrEmptyTakesNoNameBack() throws IOException {
        String host = "kept.example.org";
        node(1).run("kept", rule(host), "127.0.0.26", PORT);
        awaitEverywhere(host, "/", "kept on node1");

        node(1).ask("http://127.0.0.1:" + Sidecar.freePort());
        node(1).sidecar().awaitEvent("traefik_api_failed", event -> true);
        awaitEverywhere(host, "/", "kept on node1");
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                TraefikProcess empty = LabelledNode.trustingTraefik().start()) {
            node(1).ask("http://127.0.0.1:" + silent.getLocalPort());
            awaitEverywhere(host, "/", "kept on node1");
            node(1).ask(empty.apiUrl());
            node(1).sidecar().awaitEvent("traefik_api_recovered", event -> true);
            awaitEverywhere(host, "/", "kept on node1");
        }
        node(1).ask(node(1).traefik().apiUrl());
    }

    @Test
    void aSidecarThatHasLostItsStateTakesNoNameFromClients() throws IOException {
        String host = "lasting.example.org";
        node(1).run("lasting", rule(host), "127.0.0.34", PORT);
        awaitEverywhere(host, "/", "lasting on node1");

        node(3).beginAnew();
        await().atMost(Sidecar.TIMEOUT).until(() -> {
            assertThat(node(3).request(host, "/")).isEqualTo("lasting on node1");
            return node(3).sidecar().isAnswering()
                    && node(3).sidecar().get("/api/v1/discovered").body().contains(host);
        });
        assertThat(answers(3, host, 20)).containsExactly("lasting on node1");
    }

    @Test
    @Order(Integer.MAX_VALUE - 1)
    void manyNamesShareTheirRoutersAndEachKeepsItsApplicationAndItsLogin() {
        node(1).run("open", rule("many-100.example.org"), "127.0.0.38", PORT);
        node(1).run("shut", rule("many-101.example.org"), "127.0.0.39", PORT, "login");
        node(1).name(
                        "open",
                        IntStream.range(102, 210)
                                .mapToObj("many-%d.example.org"::formatted)
                                .toList());

        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> node(3).traefik()
                        .api("http/routers?search=many-101")
                        .toString()
                        .contains("many-100"));

        awaitEverywhere("many-209.example.org", "/", "open on node1");
        awaitEverywhere("many-101.example.org", "/", "401");
        awaitEverywhere("many-101.example.org", "/", "shut on node1", "-u", "me:password");
    }

    /** The last one: that node does not come back. */
    @Test
    @Order(Integer.MAX_VALUE)
    void aNodeThatDiesLosesNoClientOfTheOthers() {
        String host = "twin.example.org";
        node(2).run("twin", rule(host), "127.0.0.27", PORT);
        node(3).run("twin", rule(host), "127.0.0.28", PORT);
        await().atMost(Sidecar.TIMEOUT)
                .until(() -> answers(1, host, 8), Set.of("twin on node2", "twin on node3")::equals);

        NODES.removeLast().close();

        assertThat(answers(1, host, 20)).containsExactly("twin on node2");
    }
}
