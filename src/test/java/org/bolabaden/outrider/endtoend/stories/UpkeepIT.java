package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.blackbox.Pki;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.ClientResponse;
import org.bolabaden.outrider.endtoend.rig.Commands;
import org.bolabaden.outrider.endtoend.rig.Container;
import org.bolabaden.outrider.endtoend.rig.EchoApplication;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.HttpMessage;
import org.bolabaden.outrider.endtoend.rig.OpenSessions;
import org.bolabaden.outrider.endtoend.rig.Operator;
import org.bolabaden.outrider.endtoend.rig.PassthroughSites;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sites on alder are closed and updated, and clients at both nodes get what the commands say. */
@GuardsOrWrites
@Tag("long")
class UpkeepIT {
    private static final String MESSAGE = "Zurück um 14:00 <b>& 'bald'</b> {{.X}} %[src] $HOME #1";
    private static final String SHOWN = "Zur&#252;ck um 14:00 &lt;b&gt;&amp; 'bald'&lt;/b&gt; {{.X}} %[src] $HOME #1";

    @TempDir
    static Path directory;

    @AutoClose
    private static Fleet fleet;

    private static FleetNode alder;
    private static FleetNode birch;

    @BeforeAll
    static void start() throws IOException {
        fleet = Fleet.installed(directory, 2);
        alder = fleet.node(1);
        birch = fleet.node(2);
        runWiki();
        alder.docker().run("forum", "traefik.http.routers.forum.rule=Host(`wiki.example.org`) && PathPrefix(`/forum`)");
        alder.docker().runSite("chat");
        alder.docker()
                .run(
                        "socket",
                        Sites.rule("chat").replace(".chat.", ".socket.") + " && Path(`/" + EchoApplication.WEBSOCKET
                                + "`)");
        alder.serveContainers(9301);
        fleet.services("discovery: {}\nhttp: {written.example.org: {backends: ['alder:9301']}}");
        fleet.start();
        Reports.awaitClientsAddress(fleet, birch, Sites.url("wiki"));
    }

    private static void runWiki() {
        alder.docker()
                .run(
                        "wiki",
                        "traefik.http.routers.wiki.rule=Host(`wiki.example.org`) || Host(`docs.example.org`)",
                        "traefik.http.routers.edit.rule=Host(`wiki.example.org`) && PathPrefix(`/edit`)",
                        "traefik.http.routers.edit.priority=200",
                        "traefik.http.routers.wiki.priority=20");
    }

    private static List<ClientResponse> answers(ClientRequest request) {
        return fleet.nodes().stream()
                .map(node -> fleet.client(Source.STRANGER).ask(node, request))
                .toList();
    }

    private static void awaitOpen(String url) {
        fleet.nodes().forEach(node -> fleet.client(Source.STRANGER).awaitStatus(200, node, url));
    }

    private static void assertClosed(ClientRequest request) {
        assertThat(answers(request)).extracting(ClientResponse::status).containsOnly(503);
    }

    private static void awaitPage(String url, String text) {
        Reports.eventually(() -> assertThat(answers(ClientRequest.of(url))).allSatisfy(response -> {
            assertThat(response.status()).isEqualTo(503);
            assertThat(response.headers())
                    .containsEntry("retry-after", "120")
                    .containsEntry("content-type", "text/html");
            assertThat(response.body()).contains(text).doesNotContain("migration");
        }));
    }

    @Test
    void aDrainedSiteIsClosedAtEveryNodeUntilItIsUndrained() {
        String wiki = Sites.url("wiki");
        awaitOpen(wiki + "edit");

        // The shell passes the bytes on, whatever the locale of this test is.
        List<String> command = new ArrayList<>(List.of(
                "sh",
                "-c",
                "exec \"$@\" --message \"$(cat $0)\"",
                birch.write("message", MESSAGE).toString()));
        command.addAll(birch.outrider().command("drain", "wiki.example.org", "--reason", "migration", "--wait"));
        Pki.Programs.Ended closed = Commands.on(fleet, birch.name(), command);
        String said = closed.text();

        assertThat(closed.exit())
                .as("another name still leads to the container")
                .isOne();
        assertThat(said)
                .contains("closed for clients", "no session is left", "docs.example.org leads to the same container");
        assertClosed(ClientRequest.of(wiki).by("POST"));
        assertClosed(ClientRequest.of(wiki + "edit"));
        assertClosed(ClientRequest.of(wiki).with("X-Outrider-Hop", "2").with("User-Agent", "outrider/1"));
        awaitPage(wiki, SHOWN);
        assertClosed(ClientRequest.of(wiki + "forum").by("POST"));
        Operator owner = new Operator(fleet, alder);
        String drains = owner.types(Operator.printed(said, "'outrider (drains)' on alder"));
        assertThat(owner.shell(Operator.printed(drains, "(curl .*)")))
                .contains("container=wiki", "host=wiki.example.org");
        assertThat(answers(ClientRequest.of(wiki + ".well-known/acme-challenge/token")))
                .extracting(ClientResponse::status)
                .doesNotContain(503);
        assertThat(birch.outrider().run("status").text()).contains("drained").doesNotContain("is down");

        alder.docker().remove("wiki");
        fleet.client(Source.STRANGER).awaitStatus(503, alder, Sites.url("docs"));
        awaitPage(wiki, SHOWN);
        runWiki();
        awaitOpen(Sites.url("docs"));
        fleet.nodes().forEach(node -> node.outrider().kill());
        assertClosed(ClientRequest.of(wiki));
        awaitPage(wiki, SHOWN);

        alder.outrider().start();
        Reports.awaitOutput(alder, "drains", "wiki.example.org");
        assertClosed(ClientRequest.of(wiki));
        birch.outrider().start();
        Reports.awaitOutput(birch, "drains", "wiki.example.org");
        owner.types("undrain", "wiki.example.org_forum");
        awaitOpen(wiki + "forum");
        awaitOpen(wiki);
        awaitOpen(wiki + "edit");
    }

    @Test
    void theWaitForAClosedHostLastsWhileASilentWebSocketIsOpen() throws IOException {
        awaitOpen(Sites.url("chat"));
        Operator owner = new Operator(fleet, alder);
        try (OpenSessions sockets = new OpenSessions(fleet, "chat")) {
            owner.types("drain", "chat.example.org", "--force");
            awaitPage(Sites.url("chat"), "closed for a short while");
            Pki.Programs.Ended waited =
                    alder.outrider().run("drain", "chat.example.org", "--force", "--wait", "--timeout", "2s");
            assertThat(waited.exit()).as(waited.text()).isOne();
            assertThat(alder.outrider().json("/api/v1/drains"))
                    .anyMatch(drain -> drain.path("sessions").asInt() >= 2);
            assertThat(sockets.open()).hasSize(2);
        }
        owner.types("drain", "chat.example.org", "--force", "--wait");
        owner.types("undrain", "chat.example.org");
    }

    @Test
    void aServiceOfServicesYamlGetsTheUsualPage() {
        String url = Sites.url("written");
        try (FleetClient leaving = fleet.newClient(Source.STRANGER)) {
            fleet.nodes().forEach(node -> leaving.awaitStatus(200, node, url));
        }

        assertThat(birch.outrider()
                        .run("drain", "written.example.org", "--force", "--wait")
                        .text())
                .contains("no session is left");

        assertClosed(ClientRequest.of(url));
        awaitPage(url, "closed for a short while");
        birch.outrider().run("undrain", "written.example.org");
        awaitOpen(url);
    }

    @Test
    void theOnlyCopyOfASiteAndItsPortIsNamedBeforeItsNodeIsDrainedAndClosesAsAWhole() {
        String port = "http://example.org:7000/";
        alder.serveContainers(9310);
        alder.docker()
                .run(new Container(
                                "ledger",
                                URI.create(alder.container("ledger")).getHost(),
                                Map.of(
                                        "traefik.enable",
                                        "true",
                                        "outrider.copies",
                                        "single",
                                        "outrider.tcp",
                                        "7000:" + EchoApplication.PORT,
                                        "traefik.http.routers.ledger.rule",
                                        "Host(`books.example.org`)"))
                        .publishedAt(9310));
        awaitOpen(Sites.url("books"));
        awaitPort(port, true);

        Reports.eventually(() -> {
            Pki.Programs.Ended refused = birch.outrider().run("drain", "alder");
            assertThat(refused.exit()).isEqualTo(2);
            assertThat(refused.text())
                    .containsPattern(
                            "no other copy can take over (books.example.org, ledger|ledger, books.example.org); with --accept-downtime");
        });
        Operator owner = new Operator(fleet, birch);
        owner.types("drain", "alder", "--accept-downtime");
        awaitOpen(Sites.url("books"));
        awaitPort(port, true);
        owner.types("undrain", "alder");

        assertThat(owner.types("drain", "books.example.org", "--message", "Soon"))
                .doesNotContain("stays open");
        awaitPort(port, false);
        owner.types("undrain", "books.example.org");
        awaitPort(port, true);
    }

    private static void awaitPort(String url, boolean open) {
        fleet.nodes()
                .forEach(node -> Reports.eventually(
                        () -> assertThat(PassthroughSites.ask(fleet, Source.LAN, node, ClientRequest.of(url))
                                        .reachedContainer())
                                .isEqualTo(open)));
    }

    @Test
    void aNodeHasNoPage() {
        assertThat(birch.outrider().run("drain", "alder", "--message", "Soon").text())
                .contains("leave out --message");
    }

    @Test
    void aBrokenReleaseStaysOutUntilAGoodOneIsRedeployed() {
        Path release = alder.write("release", "200");
        alder.serve(
                9302, (_, _) -> HttpMessage.answer(Integer.parseInt(contentOf(release.toFile())), Map.of(), "alder"));
        birch.serve(9302, (_, _) -> HttpMessage.answer(200, Map.of(), "birch"));
        fleet.nodes()
                .forEach(node -> node.docker()
                        .runSite(
                                "shop",
                                "outrider.copies=pool",
                                "traefik.http.services.shop.loadbalancer.server.port=9302"));
        ClientRequest shop = ClientRequest.of(Sites.url("shop"));
        Reports.eventually(() -> assertThat(alder.outrider()
                        .json("/api/v1/services/shop.example.org")
                        .path("backends"))
                .filteredOn(backend -> backend.path("up").asBoolean())
                .hasSize(2));
        awaitOpen(Sites.url("shop"));

        Operator owner = new Operator(fleet, alder);
        Pki.Programs.Ended broken =
                owner.redeploys(() -> alder.write("release", "500"), "--timeout=6s", "shop.example.org");

        assertThat(broken.text())
                .contains("500", "stays drained", "to roll back")
                .doesNotContain("is back");
        assertThat(broken.exit()).isOne();
        assertThat(answers(shop)).extracting(ClientResponse::body).containsOnly("birch");
        assertThat(alder.outrider().get("/api/v1/drains").body())
                .contains("its release failed")
                .doesNotContain("until");

        alder.docker().exit("shop", 1);
        Reports.eventually(() -> assertThat(alder.outrider()
                        .json("/api/v1/services/shop.example.org")
                        .path("backends"))
                .hasSize(1));
        Reports.eventually(() -> assertThat(fleet.nodes()).allSatisfy(node -> {
            assertThat(node.outrider().log()).containsPattern("backend_absent.*shop.example.org");
            assertThat(Reports.headline(node)).doesNotContain("All is well");
        }));

        alder.write("release", "200");
        assertThat(owner.redeploys(() -> alder.docker().start("shop"), "--timeout=2m", "shop.example.org")
                        .text())
                .contains("answers, and is back");
        Reports.eventually(
                () -> assertThat(answers(shop)).extracting(ClientResponse::body).containsExactly("alder", "birch"));
    }
}
