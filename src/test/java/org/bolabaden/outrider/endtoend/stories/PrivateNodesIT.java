package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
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

/** alder stands at home without a public address, and has joined the public nodes birch and cedar. */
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
        fleet.network().ip("alder", "addr del " + alder.publicAddress() + "/24 dev eth0");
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
    void aPublicNodeGivesAPrivateNodesSiteOnlyToPrivateClients(String url) {
        office.awaitStatus(200, birch, url);

        assertThat(stranger.ask(birch, url).status()).isEqualTo(403);
    }

    @Test
    void itPassesTlsThroughOnlyForPrivateClients() {
        ClientRequest vault = ClientRequest.of(Sites.url("vault"));
        Reports.eventually(() -> assertThat(
                        PassthroughSites.ask(fleet, Source.LAN, birch, vault).status())
                .isEqualTo(200));

        assertThat(PassthroughSites.ask(fleet, Source.STRANGER, birch, vault).status())
                .isNotEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(strings = {"photos", "bare", "listed"})
    void aTunnelAtAPrivateAddressIsNoPrivateClient(String site) {
        office.awaitStatus(200, birch, Sites.url(site));

        assertThat(office.ask(
                                birch,
                                ClientRequest.of(Sites.url(site)).with("Cf-Connecting-Ip", Source.STRANGER.address()))
                        .status())
                .isEqualTo(418);
    }

    @Test
    void publishedSitesAndThoseOfPublicNodesAreForAllClients() {
        stranger.awaitStatus(200, birch, Sites.url("given"));
        PassthroughSites.awaitServed(fleet, birch, "mail", alder);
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
            office.awaitStatus(401, node, Sites.url("board"));

            assertThat(office.ask(node, board.loggedIn()).seen("node")).isEqualTo(alder.name());
            assertThat(stranger.ask(node, board.loggedIn()).status()).isEqualTo(403);
        }
        Reports.awaitCause(cedar, "board.example.org", "trouble guards");

        cedar.docker().remove("board");
    }

    @Test
    void theStatusNamesThePrivateSitesWithoutCallingThemAFault() {
        Stream.of("photos", "listed", "bare", "vault")
                .forEach(site -> Reports.awaitCause(birch, site + ".example.org", "well closed_by_default"));
    }

    @Test
    @Order(Integer.MAX_VALUE - 2)
    void thePrivateCopyDoesNotStandInForStrangers() {
        cedar.docker().stop("wiki");

        stranger.awaitStatus(403, birch, Sites.url("wiki"));
        stranger.awaitStatus(403, cedar, Sites.url("wiki"));
        office.awaitStatus(200, birch, Sites.url("wiki"));
    }

    @Test
    @Order(Integer.MAX_VALUE - 1)
    void theSitesStayPrivateWhileHaproxyIsDown() {
        birch.haproxy().kill();

        office.awaitStatus(200, birch, Sites.url("photos"));
        assertThat(stranger.ask(birch, Sites.url("photos")).status()).isEqualTo(403);
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void oneLinePublishesTheNodeButNoPrivateName() {
        alder.outrider().set("public", "true");
        alder.outrider().kill();
        alder.outrider().start();

        stranger.awaitStatus(200, cedar, Sites.url("photos"));
        assertThat(stranger.ask(cedar, "http://nas.home.arpa/").status()).isEqualTo(403);
    }
}
