package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.bolabaden.outrider.endtoend.rig.Reports.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.blackbox.Pki;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.ClientResponse;
import org.bolabaden.outrider.endtoend.rig.Daemon;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.endtoend.rig.SteadyClients;
import org.bolabaden.outrider.endtoend.rig.WebServer;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** alder and birch run the same containers, and cedar spreads its clients over both by the PROXY hop. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@GuardsOrWrites
@Tag("long")
class ProxyHopCopiesIT {
    private static final Map<String, Integer> PORTS =
            Map.of("drained", 9301, "replaced", 9302, "dying", 9303, "afar", 9304);
    private static final Pattern COOKIE = Pattern.compile("(?:^|, )([^=;, ]+=[^;]*)");
    private static final Map<String, WebServer> ON_ALDER = new HashMap<>();

    @TempDir
    static Path directory;

    @AutoClose
    private static Fleet fleet;

    private static FleetNode alder;
    private static FleetNode cedar;

    @BeforeAll
    static void start() throws IOException {
        fleet = new Fleet(directory, 3).withProxyHop();
        alder = fleet.node(1);
        cedar = fleet.node(3);
        // On a busy machine checks time out now and then, and damping would hold a copy that comes back for two
        // minutes.
        cedar.outrider().set("health_checks", "{flap: off}");
        for (FleetNode copy : fleet.nodes().subList(0, 2)) {
            PORTS.forEach((site, port) -> ON_ALDER.putIfAbsent(site, run(copy, site)));
            Sites.publish(
                    copy,
                    "cart",
                    "tls: {}",
                    copy.service("cart").replace("servers:", "sticky: {cookie: {}}, servers:"));
        }
        fleet.start();
        Stream.concat(PORTS.keySet().stream(), Stream.of("cart"))
                .forEach(site -> awaitServedBy(site, "alder", "birch"));
    }

    private static WebServer run(FleetNode node, String site) {
        WebServer container = node.serveContainers(PORTS.get(site));
        Sites.publish(node, site, "tls: {}", Sites.serviceAt(PORTS.get(site)));
        return container;
    }

    /** Waits until twenty requests in a row at cedar all come to those nodes with the client's address. */
    private static void awaitServedBy(String site, String... nodes) {
        eventually(() -> assertThat(Stream.generate(
                                () -> fleet.client(Source.STRANGER).ask(cedar, Sites.url(site)))
                        .limit(20)
                        .map(response -> response.seen("x-forwarded-for").equals(Source.STRANGER.address())
                                ? response.seen("node")
                                : response.toString()))
                .containsOnly(nodes));
    }

    private static SteadyClients clientsAtAllNodes(String site) {
        SteadyClients clients = new SteadyClients(fleet);
        fleet.nodes().forEach(node -> clients.at(node, Sites.url(site)));
        clients.awaitRounds(2);
        return clients;
    }

    /** The processes below the master of cedar's HAProxy. A reload starts a new one. */
    private static List<Long> workers() {
        return ProcessHandle.of(cedar.haproxy().pid())
                .orElseThrow()
                .children()
                .map(ProcessHandle::pid)
                .toList();
    }

    @Test
    void aStickySessionBeginsAtTheNodesOwnCopyAndHoldsAtEveryNode() {
        FleetClient client = fleet.client(Source.STRANGER);
        for (FleetNode copy : fleet.nodes().subList(0, 2)) {
            eventually(() -> {
                ClientResponse first = client.ask(copy, Sites.url("cart"));
                ClientRequest again = ClientRequest.of(Sites.url("cart")).with("Cookie", cookiesOf(first));

                assertThat(first.seen("node")).isEqualTo(copy.name());
                assertThat(first.seen("x-forwarded-for")).isEqualTo(Source.STRANGER.address());
                assertThat(client.ask(copy, again).body()).doesNotContain("x-outrider-hop");
                for (FleetNode node : fleet.nodes()) {
                    assertThat(Stream.generate(() -> client.ask(node, again).seen("node"))
                                    .limit(4))
                            .as("at " + node.name())
                            .containsOnly(copy.name());
                }
            });
        }
    }

    private static String cookiesOf(ClientResponse response) {
        return COOKIE.matcher(response.headers().getOrDefault("set-cookie", ""))
                .results()
                .map(cookie -> cookie.group(1))
                .collect(Collectors.joining("; "));
    }

    @ParameterizedTest(name = "by a command on node {1}")
    @CsvSource({"drained, 1", "afar, 2"})
    void aCopyIsDrainedAndStoppedWithoutAFailedRequest(String site, int typedOn) {
        try (SteadyClients clients = clientsAtAllNodes(site)) {
            Pki.Programs.Ended drain = fleet.node(typedOn)
                    .outrider()
                    .run("drain", site + ".example.org/" + alder.privateAddress() + ":443", "--wait");
            assertThat(drain.exit()).as(drain.text()).isZero();
            ON_ALDER.get(site).close();
            clients.awaitRounds(10);
            alder.unlabel(site);
            Sites.awaitHeard(fleet, alder, cedar);
            clients.awaitRounds(10);

            assertThat(clients.failures()).isEmpty();
        }
    }

    @Test
    void aNodeWithoutContainersHasNoSessionsToWaitFor() {
        Pki.Programs.Ended drain = alder.outrider().run("drain", cedar.name(), "--wait");
        alder.outrider().run("undrain", cedar.name());

        assertThat(drain.exit()).as(drain.text()).isZero();
        assertThat(drain.text()).contains("no session is left");
    }

    @Test
    void aCopyIsRedeployedWithoutAFailedRequest() throws IOException {
        String script = "touch begun; until [ -e done ] || [ ! -e begun ]; do sleep 0.05; done";
        String config = alder.directory().resolve("etc").toString();
        try (SteadyClients clients = clientsAtAllNodes("replaced")) {
            CompletableFuture<Pki.Programs.Ended> redeploy = CompletableFuture.supplyAsync(
                    () -> alder.outrider().run("--config", config, "redeploy", "replaced", "--", "sh", "-c", script));
            await().atMost(Daemon.TIMEOUT)
                    .until(() -> Files.exists(alder.directory().resolve("begun")) || redeploy.isDone());
            ON_ALDER.get("replaced").close();
            alder.unlabel("replaced");
            Sites.awaitHeard(fleet, alder, cedar);
            clients.awaitRounds(5);
            run(alder, "replaced");
            Files.createFile(alder.directory().resolve("done"));

            assertThat(redeploy.join().text()).contains("replaced.example.org answers, and is back");
            awaitServedBy("replaced", "alder", "birch");
            assertThat(clients.failures()).isEmpty();
        }
    }

    @Test
    @Order(1)
    void aDeadCopyGoesOutAndComesBackWithoutAChangeOfTraefiksFileOrAReload() throws IOException {
        Object written = Files.getLastModifiedTime(cedar.outrider().rendered());
        List<Long> workers = workers();

        ON_ALDER.get("dying").close();
        awaitServedBy("dying", "birch");
        alder.serveContainers(PORTS.get("dying"));
        awaitServedBy("dying", "alder", "birch");

        assertThat(Files.getLastModifiedTime(cedar.outrider().rendered())).isEqualTo(written);
        assertThat(workers).containsAll(workers());
    }

    @Test
    @Order(2)
    void aNewContainerOnOneNodeCausesNoReload() throws IOException {
        String file = fileWithoutWeights();
        List<Long> workers = workers();

        Sites.publish(alder, "single");
        awaitServedBy("single", "alder");

        assertThat(fileWithoutWeights()).isEqualTo(file);
        assertThat(workers).containsAll(workers());
    }

    /** The weights of other sites reach the file seconds after they reach HAProxy, and without a reload. */
    private static String fileWithoutWeights() throws IOException {
        return Files.readString(cedar.haproxy().rendered()).replaceAll(" weight \\d+", "");
    }

    @ParameterizedTest
    @EnumSource
    void everyHaproxyAcceptsTheFileWithoutAWarning(HaproxyVersion version) {
        Path file = alder.haproxy().rendered();
        eventually(() -> assertThat(file).content().contains("outrider:hop:sticky:"));

        Pki.Programs.Ended check =
                Pki.Programs.run(directory, version.program().toString(), "-c", "-dW", "-f", file.toString());

        assertThat(file).content().contains("send-proxy-v2", "cart.example.org");
        assertThat(check.text()).doesNotContain("WARNING", "ALERT");
        assertThat(check.exit()).as(check.text()).isZero();
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void everythingIsServedOnAndANewLoginHoldsAfterAllOutridersAreKilled() {
        Sites.publish(alder, "last");
        fleet.nodes().forEach(node -> Reports.awaitClientsAddress(fleet, node, Sites.url("last")));

        fleet.nodes().forEach(node -> node.outrider().kill());

        try (SteadyClients clients = clientsAtAllNodes("last").at(cedar, Sites.url("cart"))) {
            clients.awaitRounds(20);
            assertThat(clients.stop())
                    .allMatch(response -> response.seen("x-forwarded-for").equals(Source.STRANGER.address()));
        }
        String cart = alder.service("cart").replace("servers:", "sticky: {cookie: {}}, servers:");
        alder.label("staff", "http: {middlewares: {staff: {basicAuth: {users: ['ann:{SHA}none']}}}}");
        Sites.publish(alder, "cart", "tls: {}, middlewares: [staff]", cart);
        fleet.client(Source.STRANGER).awaitStatus(401, alder, Sites.url("cart"));
        Sites.publish(alder, "cart", "tls: {}", cart);

        cedar.haproxy().restart();
        cedar.traefik().restart();
        awaitServedBy("last", "alder");
        awaitServedBy("cart", "alder", "birch");
    }
}
