package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.endtoend.rig.Reports.eventually;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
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

/** Each site has a copy on both nodes. Those on alder get Compose's everyday commands. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@GuardsOrWrites
class HealthyCopyIT {

    private static final int PORT = 9410;

    @TempDir
    static Path directory;

    private static Fleet fleet;
    private static FleetNode alder;
    private static FleetNode birch;
    private static WebServer replica;

    @BeforeAll
    static void start() throws IOException {
        fleet = Fleet.installed(directory, 2);
        alder = fleet.node(1);
        birch = fleet.node(2);
        for (FleetNode node : List.of(alder, birch)) {
            for (String site : List.of("wiki", "shop", "blog")) {
                listen(node, site, PORT);
                run(node, site, site, PORT);
            }
            node.docker()
                    .run(
                            "pad",
                            GoneSitesIT.rule("pad"),
                            "outrider.copies=pool",
                            "com.docker.compose.service=web",
                            "com.docker.compose.project=pad-" + node.name());
        }
        replica = listen(alder, "blog-2", PORT);
        run(alder, "blog-2", "blog", PORT);
        fleet.start();
        Stream.of("wiki", "shop", "blog", "pad").forEach(site -> awaitBothSay(site, "stands by"));
    }

    @AfterAll
    static void stop() {
        if (fleet != null) {
            fleet.close();
        }
    }

    private static WebServer listen(FleetNode node, String container, int port) {
        return node.serveContainers(
                new InetSocketAddress(URI.create(node.container(container)).getHost(), port));
    }

    private static void run(FleetNode node, String container, String site, int port, String... more) {
        Stream<String> usual = Stream.of(
                GoneSitesIT.rule(site),
                "outrider.copies=pool",
                "traefik.http.services.%s.loadbalancer.server.port=%d".formatted(site, port));
        node.docker().run(container, Stream.concat(usual, Stream.of(more)).toArray(String[]::new));
    }

    private static void awaitBothSay(String site, String words) {
        for (FleetNode node : List.of(alder, birch)) {
            eventually(() -> assertThat(node.outrider()
                            .get("/api/v1/services/" + site + ".example.org")
                            .body())
                    .contains(words));
        }
    }

    /** Waits until six of alder's clients in a row get that node's container, or that status. */
    private static void awaitAnswers(String site, String expected) {
        eventually(() -> assertThat(
                        Stream.generate(() -> fleet.client(Source.STRANGER).ask(alder, Sites.url(site)))
                                .limit(6)
                                .map(response -> response.reachedContainer()
                                        ? response.seen("node")
                                        : String.valueOf(response.status())))
                .containsOnly(expected));
    }

    @Test
    void aOneOffContainerGetsNoClients() {
        run(alder, "wiki-run", "wiki", PORT, "com.docker.compose.oneoff=True");
        awaitBothSay("wiki", "docker compose run");
        awaitAnswers("wiki", "birch");

        alder.docker().remove("wiki-run");
        awaitAnswers("wiki", "alder");
    }

    @Test
    void anUpdateWithAnotherPortGetsClientsOnceItAnswers() {
        alder.docker().remove("shop");
        run(alder, "shop-new", "shop", PORT + 1);
        awaitBothSay("shop", "its container is starting");
        awaitAnswers("shop", "birch");

        listen(alder, "shop-new", PORT + 1);
        awaitAnswers("shop", "alder");
        awaitBothSay("shop", "stands by");
    }

    @Test
    void theCopyOfAnotherProjectTakesOverAtTheSignalToStop() {
        alder.docker().signal("pad");

        awaitBothSay("pad", "its container is being stopped");
        awaitAnswers("pad", "birch");
    }

    @Test
    void aNodeWithOneDeadReplicaIsPassedOver() {
        replica.close();

        awaitBothSay("blog", "one_replica");
        awaitAnswers("blog", "birch");
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void aLoginThatIsAddedWhileOutriderIsStoppedHolds() {
        awaitAnswers("wiki", "alder");
        alder.outrider().stop();

        run(
                alder,
                "wiki",
                "wiki",
                PORT,
                "traefik.http.routers.wiki.middlewares=staff",
                "traefik.http.middlewares.staff.basicauth.users=ann:{SHA}qUqP5cyxm6YcTAhz05Hph5gvu9M=");

        awaitAnswers("wiki", "401");
    }
}
