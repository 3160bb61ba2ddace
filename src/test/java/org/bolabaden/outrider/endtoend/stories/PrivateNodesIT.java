package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.bolabaden.outrider.endtoend.rig.AuthServer;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.PassthroughSites;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** alder is private, although it has a public address, as behind a firewall. It has joined the public nodes birch and
 * cedar. The office's address stands for a load balancer's or a tunnel's too. */
@GuardsOrWrites
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PrivateNodesIT {
    private static final String POOL = "outrider.copies=pool";

    @AutoClose
    private static Fleet fleet;

    private static FleetNode alder;
    private static FleetNode birch;
    private static FleetNode cedar;
    private static FleetClient stranger;
    private static FleetClient office;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        fleet = Fleet.installed(directory, 3);
        alder = fleet.node(1);
        birch = fleet.node(2);
        cedar = fleet.node(3);
        stranger = fleet.client(Source.STRANGER);
        office = fleet.client(Source.LAN);

        alder.outrider().set("public", "false");
        fleet.services("""
            http:
              "*.apps.example.org": {}
              listed.example.org: {backends: ['alder:9000']}
              given.example.org: {backends: ['alder:9000'], public: true}
            """);
        fleet.certify("*.example.org", "*.apps.example.org");
        runSites();
        fleet.start();
        stranger.awaitStatus(200, birch, Sites.url("blog"));
    }

    private static void runSites() {
        alder.docker().runSite("photos");
        alder.docker().runSite("blog", "outrider.public=true");
        alder.docker().run("previews", "traefik.http.routers.previews.rule=HostRegexp(`^.+[.]apps[.]example[.]org$`)");
        alder.docker()
                .run(
                        "nas",
                        "traefik.http.routers.nas.rule=Host(`nas.home.arpa`)",
                        "traefik.http.routers.nas.entrypoints=web",
                        "outrider.public=true");
        alder.docker()
                .run(alder.docker()
                        .container("bare", "traefik.enable=false", "outrider.http=bare.example.org:9000")
                        .publishedAt(9301));
        alder.serveContainers(9301);
        PassthroughSites.publish(alder, "vault");
        alder.docker()
                .run(
                        "mail",
                        "traefik.tcp.routers.mail.rule=HostSNI(`mail.example.org`)",
                        "traefik.tcp.routers.mail.entrypoints=websecure",
                        "traefik.tcp.routers.mail.tls=true",
                        "outrider.public=true");
        alder.docker()
                .runSite(
                        "board",
                        POOL,
                        "traefik.http.routers.board.middlewares=staff",
                        "traefik.http.middlewares.staff.basicauth.users=" + AuthServer.BASIC_USER);
        cedar.docker().runSite("board", POOL);
        cedar.docker().runSite("shop");
        for (FleetNode node : List.of(alder, cedar)) {
            node.docker().runSite("wiki", POOL);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://photos.example.org/",
                "https://a.apps.example.org/",
                "https://bare.example.org/",
                "https://listed.example.org/",
                "http://nas.home.arpa/"
            })
    void aPublicNodeServesAPrivateNodesSiteToNoClient(String url) {
        office.awaitStatus(200, alder, url);

        stranger.awaitStatus(503, birch, url);
        assertThat(office.ask(birch, url).status()).isEqualTo(503);
    }

    @Test
    void itPassesNoPrivateNameThrough() {
        PassthroughSites.awaitServed(fleet, birch, "mail", alder);
        ClientRequest vault = ClientRequest.of(Sites.url("vault"));

        assertThat(PassthroughSites.ask(fleet, Source.LAN, alder, vault).status())
                .isEqualTo(200);
        assertThat(List.of(Source.LAN, Source.STRANGER))
                .noneMatch(source ->
                        PassthroughSites.ask(fleet, source, birch, vault).reachedContainer());
    }

    @Test
    void publishedSitesAndThoseOfPublicNodesAreForAllClients() {
        stranger.awaitStatus(200, birch, Sites.url("given"));
        stranger.awaitStatus(200, birch, Sites.url("shop"));
        office.awaitStatus(200, alder, Sites.url("shop"));
    }

    @Test
    void strangersGetOnlyThePublicCopyOfASite() {
        office.awaitStatus(200, alder, Sites.url("wiki"));
        stranger.awaitStatus(200, birch, Sites.url("wiki"));

        assertThat(IntStream.range(0, 20)
                        .mapToObj(_ -> stranger.ask(birch, Sites.url("wiki")).body()))
                .allMatch(body -> body.contains("cedar"));
    }

    @Test
    @Order(0)
    void aLoginOnThePrivateNodeClosesThePublicCopyAndPublishesNothing() {
        ClientRequest board = ClientRequest.of(Sites.url("board"));
        for (FleetNode node : List.of(birch, cedar)) {
            stranger.awaitStatus(503, node, board);
            Reports.awaitCause(node, "board.example.org", "down closed_by_default");
        }
        office.awaitStatus(401, alder, board);

        cedar.docker().remove("board");
    }

    @Test
    void aPublicNodeDoesNotMissThePrivateSitesAndExplainsThem() {
        stranger.awaitStatus(503, birch, Sites.url("photos"));

        assertThat(birch.outrider().run("status").text()).doesNotContain("photos", "listed", "vault");
        assertThat(birch.outrider().run("explain", "listed.example.org").text())
                .contains("is private", "'public: true'");
    }

    @Test
    void aPrivateNodeSimulatesWhatThePublicOnesWouldLose() {
        stranger.awaitStatus(200, birch, Sites.url("wiki"));

        Reports.eventually(() -> assertThat(
                        alder.outrider().run("simulate", "--down", "cedar").text())
                .containsPattern("wiki.example.org .*\\n  down at public nodes"));
    }

    @Test
    @Order(Integer.MAX_VALUE - 1)
    void aSiteWithOnlyItsPrivateCopyLeftIsDownAtThePublicNodes() {
        cedar.docker().stop("wiki");

        for (FleetNode node : List.of(birch, cedar)) {
            Reports.awaitCause(node, "wiki.example.org", "down gone");
            assertThat(office.ask(node, Sites.url("wiki")).reachedContainer()).isFalse();
        }
        office.awaitStatus(200, alder, Sites.url("wiki"));
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void withoutItsLineANodeIsPrivateAndWithItPublicButForItsPrivateNames() {
        alder.outrider().unset("public");
        Reports.awaitCause(cedar, "photos.example.org", "down closed_by_default");
        assertThat(office.ask(cedar, Sites.url("photos")).status()).isEqualTo(503);
        assertThat(alder.outrider().run("lint").text()).contains("alder has not said", "'public: true'");

        alder.outrider().set("public", "true");

        stranger.awaitStatus(200, cedar, Sites.url("photos"));
        assertThat(stranger.ask(cedar, "http://nas.home.arpa/").status()).isEqualTo(503);
    }
}
