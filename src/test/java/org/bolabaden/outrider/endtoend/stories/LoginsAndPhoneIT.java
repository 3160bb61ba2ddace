package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.bolabaden.outrider.endtoend.rig.Reports.eventually;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import org.bolabaden.outrider.endtoend.rig.AuthServer;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.FleetPhone;
import org.bolabaden.outrider.endtoend.rig.HttpMessage;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.endtoend.rig.WebServer;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Logins fail on two installed nodes, and then a container and a node do. Both nodes have the manual's phone, and the
 * first has a webhook.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@GuardsOrWrites
@Tag("long")
class LoginsAndPhoneIT {
    private static final int LOGIN_PORT = 9092;
    private static final int PHONE_PORT = 8099;
    private static final List<String> MESSAGES = new CopyOnWriteArrayList<>();

    @TempDir
    static Path directory;

    private static Fleet fleet;
    private static FleetNode alder;
    private static FleetNode birch;
    private static FleetClient stranger;
    private static WebServer aldersLogin;
    private static FleetPhone phone;

    @BeforeAll
    static void start() throws IOException {
        fleet = Fleet.installed(directory, 2);
        alder = fleet.node(1);
        birch = fleet.node(2);
        aldersLogin = alder.serve(LOGIN_PORT, new AuthServer());
        birch.serve(LOGIN_PORT, new AuthServer());
        alder.serve(PHONE_PORT, (request, _) -> {
            MESSAGES.add(request.body());
            return HttpMessage.answer(200, Map.of(), "");
        });
        phone = new FleetPhone(alder);
        alder.outrider()
                .set(
                        "notify",
                        "[{webhook: {url: 'http://127.0.0.1:%d/'}, min_level: error}, %s]"
                                .formatted(PHONE_PORT, phone.receiver("error", "0s")));
        birch.outrider().set("notify", "[%s]".formatted(phone.receiver("error", "0s")));
        String own = "http://127.0.0.1:%d/strict".formatted(LOGIN_PORT);
        runBehind(alder, "photos", "login", own);
        runBehind(birch, "photos", "login", own);
        runBehind(alder, "ledger", "clerks", own);
        runBehind(birch, "ledger", "bans", own);
        runBehind(alder, "notes", "named", "http://doorman:9091/strict");
        alder.docker().run("doorman", GoneSitesIT.rule("doorman"));
        runDiary("traefik.enable=true");
        birch.docker().run("wiki", GoneSitesIT.rule("wiki"));
        birch.docker().run("blog", GoneSitesIT.rule("blog"));
        fleet.start();
        stranger = fleet.client(Source.STRANGER);
        Reports.awaitClientsAddress(fleet, alder, Sites.url("wiki"));
    }

    @AfterAll
    static void stop() {
        if (fleet != null) {
            fleet.close();
        }
    }

    private static void runBehind(FleetNode node, String site, String login, String address) {
        node.docker()
                .run(
                        site,
                        GoneSitesIT.rule(site),
                        "outrider.copies=pool",
                        "traefik.http.routers.%s.middlewares=%s".formatted(site, login),
                        "traefik.http.middlewares.%s.forwardauth.address=%s".formatted(login, address));
    }

    private static void runDiary(String label) {
        alder.docker()
                .run(
                        "diary",
                        GoneSitesIT.rule("diary"),
                        "traefik.http.middlewares.family.basicauth.users=" + AuthServer.BASIC_USER,
                        label);
    }

    private static String remedies(FleetNode node) {
        return String.join("\n", Reports.overview(node).findValuesAsText("next"));
    }

    /** Waits for a remedy with that pattern, and returns its group. */
    private static String typed(FleetNode node, String pattern) {
        String said =
                await().until(() -> remedies(node), Pattern.compile(pattern).asPredicate());
        return Pattern.compile(pattern)
                .matcher(said)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    private static ClientRequest member(String site) {
        return ClientRequest.of(Sites.url(site)).loggedIn();
    }

    @Test
    @Order(1)
    void theLinesForAnAuthServerThatIsNamedByItsContainerWork() {
        int published = Integer.parseInt(typed(
                alder, "ports: \\[\"" + alder.privateAddress() + ":([0-9]+):9091\"] into the Compose file of doorman"));
        String label = typed(birch, "label '([^']*named[^']*)'");

        alder.serve(published, new AuthServer());
        alder.docker().run("notes", GoneSitesIT.rule("notes"), "traefik.http.routers.notes.middlewares=named", label);

        stranger.awaitStatus(200, birch, member("notes"));
        assertThat(stranger.ask(birch, Sites.url("notes")).status()).isEqualTo(401);

        birch.docker().run("album", GoneSitesIT.rule("album"), "traefik.http.routers.album.middlewares=named", label);
        stranger.awaitStatus(200, birch, member("album"));
    }

    @Test
    @Order(2)
    void theLabelForALoginThatNoRouterUsesClosesTheSite() {
        stranger.awaitStatus(200, birch, Sites.url("diary"));

        runDiary(typed(alder, "diary.example.org, set the label '([^']*)'"));

        stranger.awaitStatus(401, birch, Sites.url("diary"));
        eventually(() ->
                assertThat(Reports.overview(alder).findValuesAsText("kind")).doesNotContain("login"));
    }

    @Test
    @Order(3)
    void aCopyBehindADeadAuthServerGivesWayOnlyToTheSameAccessRulesAndComesBack() {
        assertThat(stranger.awaitStatus(200, alder, member("photos")).seen("node"))
                .isEqualTo(alder.name());
        aldersLogin.close();

        eventually(() -> {
            assertThat(stranger.ask(alder, member("ledger")).status()).isEqualTo(500);
            assertThat(stranger.ask(alder, member("photos")).seen("node")).isEqualTo(birch.name());
        });
        assertThat(stranger.ask(alder, Sites.url("photos")).status()).isEqualTo(401);

        alder.serve(LOGIN_PORT, new AuthServer());
        eventually(() ->
                assertThat(stranger.ask(alder, member("photos")).seen("node")).isEqualTo(alder.name()));
        assertThat(alder.outrider().log()).doesNotContainPattern("backend_ejected.*ledger");
    }

    @Test
    @Order(4)
    void thePhoneLearnsOfACrashedContainerAndOfADeadNode() {
        Instant began = Instant.now();
        birch.docker().runOutOfMemory("wiki");
        awaitMessage("wiki.example.org is down");
        eventually(
                () -> assertThat(phone.since(began, "error")).anyMatch(message -> message.reports("wiki.example.org")));
        birch.docker().start("wiki");
        eventually(
                () -> assertThat(phone.since(began, "error")).anyMatch(message -> message.clears("wiki.example.org")));
        assertThat(phone.since(began, "error"))
                .filteredOn(message -> message.reports("wiki.example.org"))
                .hasSize(1);

        fleet.network().unplug(birch.name());
        awaitMessage("node_down");
    }

    private static void awaitMessage(String words) {
        MESSAGES.clear();
        await().atMost(Duration.ofSeconds(45))
                .untilAsserted(() -> assertThat(MESSAGES).anyMatch(message -> message.contains(words)));
    }
}
