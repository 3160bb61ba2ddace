package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.endtoend.rig.Reports.eventually;
import static org.bolabaden.outrider.endtoend.stories.InstalledFleetIT.SHOP;
import static org.bolabaden.outrider.endtoend.stories.InstalledFleetIT.alder;
import static org.bolabaden.outrider.endtoend.stories.InstalledFleetIT.birch;
import static org.bolabaden.outrider.endtoend.stories.InstalledFleetIT.fleet;
import static org.bolabaden.outrider.endtoend.stories.InstalledFleetIT.stranger;

import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.AuthServer;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.junit.jupiter.api.Test;

/** Sites have a copy on both nodes. Those on alder get Compose's everyday commands. */
abstract class CopyStories {
    private static final String POOL = "outrider.copies=pool";

    private static void runPool(String site) {
        fleet.nodes()
                .forEach(node -> node.docker()
                        .runSite(
                                site,
                                POOL,
                                "com.docker.compose.service=web",
                                "com.docker.compose.project=" + site + "-" + node.name()));
        fleet.nodes().forEach(node -> Reports.awaitCopies(node, site, 2));
        awaitAnswers(alder, site, "alder");
    }

    private static void runInTurn(String site) {
        alder.docker().runSite(site, "outrider.copies=one-at-a-time");
        Reports.awaitClientsAddress(fleet, birch, Sites.url(site));
        birch.docker().runSite(site, "outrider.copies=one-at-a-time");
        fleet.nodes().forEach(node -> Reports.awaitCopies(node, site, 2));
        fleet.nodes().forEach(node -> awaitAnswers(node, site, "alder"));
    }

    /** Waits until six of the node's clients in a row get that node's container, or that status. */
    private static void awaitAnswers(FleetNode node, String site, String expected) {
        eventually(() -> assertThat(Stream.generate(() -> stranger.ask(node, Sites.url(site)))
                        .limit(6)
                        .map(response -> response.reachedContainer()
                                ? response.seen("node")
                                : String.valueOf(response.status())))
                .containsOnly(expected));
    }

    @Test
    void aOneOffContainerGetsNoClientsAndAStoppingOneLosesThemAtTheSignal() {
        runPool("wiki");

        alder.docker().run("wiki-run", Sites.rule("wiki"), POOL, "com.docker.compose.oneoff=True");
        awaitAnswers(alder, "wiki", "birch");
        alder.docker().remove("wiki-run");
        awaitAnswers(alder, "wiki", "alder");

        alder.docker().signal("wiki");
        awaitAnswers(alder, "wiki", "birch");
    }

    @Test
    void aLoginThatIsAddedWhileOutriderIsStoppedHolds() {
        runPool("pad");
        alder.outrider().stop();

        alder.docker()
                .runSite(
                        "pad",
                        POOL,
                        "traefik.http.routers.pad.middlewares=staff",
                        "traefik.http.middlewares.staff.basicauth.users=" + AuthServer.BASIC_USER);

        awaitAnswers(alder, "pad", "401");
    }

    @Test
    void aClientsOwnHopHeadersChangeNothingAndNeverReachTheCopyThatStandsBy() {
        runInTurn("books");
        String books = Sites.url("books");

        assertThat(stranger.ask(birch, books).body())
                .contains("x-outrider-hop=1")
                .doesNotContain("proxy-authenticate");
        for (Source source : Source.values()) {
            assertThat(Stream.of(books, SHOP).flatMap(url -> withHopHeaders(url).stream()))
                    .as(source.name())
                    .allSatisfy(request -> assertThat(
                                    fleet.client(source).ask(birch, request).seen("node"))
                            .isEqualTo("alder"));
        }
        stranger.awaitStatus(
                418,
                birch,
                ClientRequest.of(books)
                        .with("X-Outrider-Hop", "2")
                        .with("Proxy-Authenticate", "Outrider " + "0".repeat(32)));
    }

    private static List<ClientRequest> withHopHeaders(String url) {
        ClientRequest plain = ClientRequest.of(url);
        return Stream.of("1", "2")
                .map(hops -> plain.with("X-Outrider-Hop", hops))
                .flatMap(request -> Stream.of(
                        request,
                        request.with("X-Outrider-For", plain.host())
                                .with("X-Outrider-List", "node")
                                .with("X-Outrider-Node", "0123456789ab")))
                .toList();
    }

    @Test
    void theFirstCopysOwnClientsGetTheSecondCopyBeforeItsNodeKnows() {
        runInTurn("ledger");
        eventually(() -> assertThat(alder.outrider().rendered())
                .content()
                .containsPattern("(?s)\"ledger.example.org\":\\s+loadBalancer:((?!loadBalancer).)*url"));

        birch.outrider().stop();
        alder.docker().stop("ledger");

        awaitAnswers(alder, "ledger", "birch");
    }
}
