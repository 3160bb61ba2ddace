package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.bolabaden.outrider.blackbox.Pki;
import org.bolabaden.outrider.endtoend.rig.Answer;
import org.bolabaden.outrider.endtoend.rig.Commands;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.HttpMessage;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.endtoend.rig.Visit;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sites on alder are closed and updated, and visitors at both nodes get what the commands say. */
@GuardsOrWrites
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
        alder.serveContainers(9301);
        fleet.services("discovery: {}\nhttp: {written.example.org: {backends: ['alder:9301']}}");
        fleet.start();
        Reports.awaitVisitorsAddress(fleet, birch, Sites.url("wiki"));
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

    private static List<Answer> answers(Visit visit) {
        return fleet.nodes().stream()
                .map(node -> fleet.visitor(Source.STRANGER).ask(node, visit))
                .toList();
    }

    private static void awaitOpen(String url) {
        fleet.nodes().forEach(node -> fleet.visitor(Source.STRANGER).awaitStatus(200, node, url));
    }

    private static void assertClosed(Visit visit) {
        assertThat(answers(visit)).extracting(Answer::status).containsOnly(503);
    }

    private static void awaitPage(String url, String text) {
        Reports.eventually(() -> assertThat(answers(Visit.of(url))).allSatisfy(answer -> {
            assertThat(answer.status()).isEqualTo(503);
            assertThat(answer.headers()).containsEntry("retry-after", "120").containsEntry("content-type", "text/html");
            assertThat(answer.body()).contains(text).doesNotContain("migration");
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
        String said = Commands.on(fleet, birch.name(), command).text();

        assertThat(said)
                .contains("closed for clients", "no session is left", "docs.example.org leads to the same container");
        assertClosed(Visit.of(wiki).by("POST"));
        assertClosed(Visit.of(wiki + "edit"));
        assertClosed(Visit.of(wiki).with("X-Outrider-Hop", "2").with("User-Agent", "outrider/1"));
        awaitPage(wiki, SHOWN);
        assertThat(answers(Visit.of(wiki + "forum")))
                .extracting(Answer::container)
                .containsOnly("forum");
        assertThat(answers(Visit.of(wiki + ".well-known/acme-challenge/token")))
                .extracting(Answer::status)
                .doesNotContain(503);
        assertThat(birch.outrider().run("status").text()).contains("drained").doesNotContain("is down");

        alder.docker().remove("wiki");
        fleet.visitor(Source.STRANGER).awaitStatus(503, alder, Sites.url("docs"));
        awaitPage(wiki, SHOWN);
        runWiki();
        awaitOpen(Sites.url("docs"));
        fleet.nodes().forEach(node -> node.outrider().kill());
        assertClosed(Visit.of(wiki));
        awaitPage(wiki, SHOWN);

        alder.outrider().start();
        Reports.awaitOutput(alder, "drains", "wiki.example.org");
        assertClosed(Visit.of(wiki));
        birch.outrider().start();
        Reports.awaitOutput(birch, "drains", "wiki.example.org");
        alder.outrider().run("undrain", "wiki.example.org");
        awaitOpen(wiki);
        awaitOpen(wiki + "edit");
    }

    @Test
    void aServiceOfServicesYamlGetsTheUsualPage() {
        String url = Sites.url("written");
        awaitOpen(url);

        assertThat(birch.outrider()
                        .run("drain", "written.example.org", "--force", "--wait")
                        .text())
                .contains("no session is left");

        assertClosed(Visit.of(url));
        awaitPage(url, "closed for a short while");
        birch.outrider().run("undrain", "written.example.org");
        awaitOpen(url);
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
                        .run(
                                "shop",
                                "traefik.http.routers.shop.rule=Host(`shop.example.org`)",
                                "traefik.http.services.shop.loadbalancer.server.port=9302"));
        Visit shop = Visit.of(Sites.url("shop"));
        Reports.eventually(() -> assertThat(alder.outrider()
                        .json("/api/v1/services/shop.example.org")
                        .path("backends"))
                .filteredOn(backend -> backend.path("up").asBoolean())
                .hasSize(2));
        awaitOpen(Sites.url("shop"));

        Pki.Programs.Ended broken = redeployShop("6s", "500");

        assertThat(broken.text()).contains("500", "stays out", "to go back").doesNotContain("is back");
        assertThat(broken.exit()).isOne();
        assertThat(answers(shop)).extracting(Answer::body).containsOnly("birch");
        assertThat(alder.outrider().get("/api/v1/drains").body())
                .contains("its release failed")
                .doesNotContain("until");

        assertThat(redeployShop("2m", "200").text()).contains("answers, and is back");
        Reports.eventually(
                () -> assertThat(answers(shop)).extracting(Answer::body).containsExactly("alder", "birch"));
    }

    /** The command waits in Outrider's container, while the test changes the application's status code. */
    private static Pki.Programs.Ended redeployShop(String timeout, String status) {
        String signal = "/var/lib/outrider/replace";
        Path asked = alder.installed().pathOf("outrider", signal);
        CompletableFuture<Pki.Programs.Ended> command = CompletableFuture.supplyAsync(() -> alder.outrider()
                .run(
                        "redeploy",
                        "--timeout",
                        timeout,
                        "shop.example.org",
                        "--",
                        "sh",
                        "-c",
                        "touch $0; while [ -e $0 ]; do sleep 0.1; done",
                        signal));
        Reports.eventually(
                () -> assertThat(Files.exists(asked) || command.isDone()).isTrue());
        alder.write("release", status);
        asked.toFile().delete();
        return command.join();
    }
}
