package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.endtoend.rig.Reports.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.EchoApplication;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.endtoend.rig.StandInDocker;
import org.bolabaden.outrider.endtoend.rig.WebServer;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Several nodes claim one name. cedar has had the names first, and alder has no container of them. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@GuardsOrWrites
class OwnersIT {
    private static final int LEDGER = 9301;
    private static final String OPEN = "{headers: {customRequestHeaders: {X-Open: 'yes'}}}";
    private static final String LOGIN = "{basicAuth: {users: ['ann:{SHA}qUqP5cyxm6YcTAhz05Hph5gvu9M=']}}";
    private static final String ON_BIRCH = """
            [{"Names": ["/trial"], "Labels": {"outrider.http": "shop.example.org"}, "Ports": [{"PrivatePort": 80, "PublicPort": 9302}]},
             {"Names": ["/git.example.org"], "Labels": {"outrider.tcp": "2222:80"}, "Ports": [{"PrivatePort": 80, "PublicPort": 9302}]}]
            """;

    @TempDir
    static Path directory;

    private static Fleet fleet;
    private static FleetNode alder;
    private static FleetNode birch;
    private static FleetNode cedar;
    private static StandInDocker docker;
    private static WebServer ledger;

    @BeforeAll
    static void start() throws IOException {
        fleet = new Fleet(directory, 3).withProxyHop();
        alder = fleet.node(1);
        birch = fleet.node(2);
        cedar = fleet.node(3);
        fleet.services("discovery: {}\nhttp: {bound.example.org: {nodes: [cedar]}}");
        docker = new StandInDocker(directory);
        birch.outrider()
                .set(
                        "discovery",
                        "{ca_file: %s, docker: 'unix://%s'}"
                                .formatted(fleet.pki().ca(), docker.socket()));
        ledger = cedar.serveContainers(LEDGER);
        run(cedar, "ledger", "ledger", copies("one-at-a-time"), Sites.serviceAt(LEDGER));
        Stream.of("shop", "vault").forEach(site -> run(cedar, site, site, LOGIN, cedar.service(site)));
        Stream.of("git", "bound", "wiki", "blog").forEach(site -> run(cedar, site, site, OPEN, cedar.service(site)));
        fleet.certify("*.example.org", "*.birch.example.org");
        fleet.start();
        List.of(alder, birch).forEach(node -> Reports.awaitClientsAddress(fleet, node, Sites.url("git")));
    }

    @AfterAll
    static void stop() throws IOException {
        if (fleet != null) {
            fleet.close();
            docker.close();
        }
    }

    private static String copies(String word) {
        return "{headers: {customRequestHeaders: {X-Outrider-Copies: %s}}}".formatted(word);
    }

    private static void run(FleetNode node, String site, String serviceName, String middleware, String service) {
        node.label(site, """
                http:
                  routers: {%1$s: {rule: 'Host(`%1$s.example.org`)', service: %2$s, middlewares: [%1$s], tls: {}}}
                  middlewares: {%1$s: %3$s}
                  services: {%2$s: %4$s}
                """.formatted(site, serviceName, middleware, service));
    }

    /** For ten requests at each of the nodes: the node whose container answered, or else the status. */
    private static List<String> answers(String site, FleetNode... asked) {
        return Stream.of(asked)
                .flatMap(node -> Stream.generate(
                                () -> fleet.client(Source.STRANGER).ask(node, Sites.url(site)))
                        .limit(10))
                .map(response ->
                        response.reachedContainer() ? response.seen("node") : String.valueOf(response.status()))
                .toList();
    }

    private static void awaitAnswers(String expected, String site, FleetNode... asked) {
        eventually(() -> assertThat(answers(site, asked)).containsOnly(expected));
    }

    private static long told(FleetNode node, String event, String host) {
        return node.outrider()
                .log()
                .lines()
                .filter(line -> line.contains(event) && line.contains(host))
                .count();
    }

    @Test
    void outridersOwnLabelsTakeNoNameThatTraefiksLabelsHadFirst() throws IOException {
        birch.serveContainers(9302);
        docker.runs(ON_BIRCH).endEventStreams();

        eventually(() ->
                assertThat(told(alder, "route_contested", "shop.example.org")).isOne());
        Sites.awaitHeard(fleet, birch, alder);

        assertThat(answers("shop", alder, birch, cedar)).containsOnly("401");
        assertThat(answers("git", alder, birch, cedar)).containsOnly("cedar");
        assertThat(alder.outrider().get("/api/v1/services").body()).contains("git.example.org-2222");
    }

    @Test
    void withOneAtATimeAllNodesUseTheSameCopyAndFailOverTogether() {
        run(birch, "ledger", "ledger-spare", copies("one-at-a-time"), birch.service("ledger"));
        eventually(() -> assertThat(Reports.discovered(alder).toString()).contains("\"nodes\":[\"cedar\",\"birch\"]"));
        Sites.awaitHeard(fleet, birch, alder);
        awaitAnswers("cedar", "ledger", alder, birch, cedar);

        ledger.close();
        awaitAnswers("birch", "ledger", alder, birch, cedar);

        cedar.serveContainers(LEDGER);
        awaitAnswers("cedar", "ledger", alder, birch, cedar);
    }

    @Test
    void aCopyWithTheBouncerButWithoutTheLoginGetsNoClientAtAnyNodeUntilTheLastCopyDropsTheLogin() {
        String photos = """
                http:
                  routers: {photos: {rule: 'Host(`photos.example.org`) || Host(`photos-at.%1$s.example.org`)', service: photos, middlewares: [%2$s], tls: {}}}
                  middlewares: {bouncer: {forwardAuth: {address: 'http://127.0.0.1:%3$d/'}}, staff: %4$s}
                  services: {photos: %5$s}
                """;
        BiConsumer<FleetNode, String> run = (node, middlewares) -> node.label(
                "photos",
                photos.formatted(node.name(), middlewares, EchoApplication.PORT, LOGIN, node.service("photos")));
        run.accept(birch, "bouncer");
        awaitAnswers("birch", "photos", alder, cedar);
        awaitAnswers("birch", "photos-at.birch", birch);

        run.accept(cedar, "bouncer, staff");
        awaitAnswers("401", "photos", alder, birch, cedar);
        awaitAnswers("418", "photos-at.birch", birch);
        assertThat(told(alder, "route_guards_differ", "photos.example.org")).isOne();
        Reports.awaitOutput(birch, "status", "the copy of photos.example.org on birch is closed", "staff (basicauth)");

        cedar.unlabel("photos");
        eventually(() ->
                assertThat(told(birch, "route_lost", "photos.example.org")).isOne());
        Sites.awaitHeard(fleet, cedar, alder);
        assertThat(answers("photos", alder, birch, cedar)).doesNotContain("birch");

        run.accept(cedar, "bouncer");
        awaitAnswers("birch", "photos", birch);
        awaitAnswers("birch", "photos-at.birch", birch);
    }

    @Test
    @Order(Integer.MAX_VALUE - 1)
    void theFirstCopyKeepsItsTurnWhenItsNodeLosesItsState() throws IOException {
        run(cedar, "books", "books", copies("one-at-a-time"), cedar.service("books"));
        awaitAnswers("cedar", "books", alder);
        run(birch, "books", "books", copies("one-at-a-time"), birch.service("books"));
        Sites.awaitHeard(fleet, birch, alder);
        awaitAnswers("cedar", "books", birch);

        cedar.outrider().stop();
        Files.move(cedar.directory().resolve("state"), cedar.directory().resolve("lost-state"));
        cedar.outrider().start();

        Sites.awaitHeard(fleet, cedar, alder);
        Sites.awaitHeard(fleet, cedar, birch);
        Sites.awaitHeard(fleet, birch, cedar);
        assertThat(answers("books", alder, birch, cedar)).containsOnly("cedar");
    }

    @Test
    void aCopyOutsideOfTheHostsNodesGetsNoClientOfAnyNode() {
        run(birch, "bound", "bound", OPEN, birch.service("bound"));
        eventually(() -> assertThat(Reports.whyNotServed(alder, birch, "bound.example.org"))
                .contains("to cedar"));

        Sites.awaitHeard(fleet, cedar, birch);

        assertThat(answers("bound", alder, birch, cedar)).containsOnly("cedar");
    }

    @Test
    void theRoutersOfTraefiksFilesAreAPoolWithoutAWord() {
        run(birch, "wiki", "wiki", OPEN, birch.service("wiki"));

        eventually(() -> assertThat(answers("wiki", alder)).contains("birch", "cedar"));
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void aDeadNodesNameGoesToItsRescueAndItsProtectedNameToNoEarlierClaim() {
        Stream.of("vault", "blog").forEach(site -> run(birch, site, site + "-other", OPEN, birch.service(site)));
        eventually(() ->
                assertThat(told(alder, "route_contested", "blog.example.org")).isOne());
        eventually(() -> assertThat(told(alder, "route_guards_differ", "vault.example.org"))
                .isOne());
        Sites.awaitHeard(fleet, cedar, alder);
        Sites.awaitHeard(fleet, cedar, birch);
        cedar.outrider().kill();
        eventually(() -> assertThat(told(alder, "peer_down", "cedar")).isPositive());
        Sites.awaitHeard(fleet, birch, alder);
        assertThat(answers("blog", alder)).as("while only its Outrider is dead").containsOnly("cedar");

        cedar.traefik().kill();
        awaitAnswers("birch", "blog", alder);
        birch.label("shop", """
                http:
                  routers: {rescue: {rule: 'Host(`shop.example.org`)', service: rescue, tls: {}}}
                  services: {rescue: %s}
                """.formatted(birch.service("shop")));

        awaitAnswers("birch", "shop", alder, birch);
        assertThat(answers("vault", alder, birch)).doesNotContain("birch");
        assertThat(alder.outrider().get("/api/v1/status").body()).contains("{vault.example.org: {nodes: [birch]}}");
        assertThat(told(alder, "route_moved", "shop.example.org")).isOne();
    }
}
