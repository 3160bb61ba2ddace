package org.bolabaden.outrider.endtoend.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.bolabaden.outrider.blackbox.Debian;
import org.bolabaden.outrider.deployment.ManualSection;
import org.bolabaden.outrider.endtoend.rig.ClientResponse;
import org.bolabaden.outrider.endtoend.rig.Connection;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * MediaWiki runs on two hosts, with its PostgreSQL and a chat on the first. What each command prints must agree with
 * what a client gets, and the phone hears of nothing but the one crash.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Order(0)
class AMonthOfUpkeep {
    private static final Duration TIMEOUT = Duration.ofMinutes(4);
    private static final String UP = "docker compose -f /usr/local/wiki/compose.yaml up -d";
    private static final String WIKI = """
            mkdir -p /usr/local/wiki; cd /usr/local/wiki; docker tag stand-in/mediawiki wiki:%1$s
            cat >LocalSettings.php <<'END'
            <?php
            $wgSitename = "Release " . getenv("RELEASE"); $wgServer = "https://wiki.example.org"; $wgScriptPath = ""; $wgSecretKey = "a test";
            $wgDBtype = "postgres"; $wgDBserver = "db"; $wgDBname = getenv("DATABASE"); $wgDBuser = "postgres"; $wgDBpassword = "choose-a-password";
            $wgDBmwschema = "mediawiki"; $wgMainCacheType = CACHE_ACCEL; $wgUsePathInfo = false;
            END
            cat >compose.yaml <<'END'
            services:
              wiki:
                image: wiki:%1$s
                restart: always
                stop_grace_period: 2s
                environment: {RELEASE: "%1$s", DATABASE: %2$s}
                volumes: ["./LocalSettings.php:/etc/mediawiki/LocalSettings.php:ro"]
                extra_hosts: ["db:host-gateway"]
                labels:
                  traefik.enable: true
                  traefik.http.routers.wiki.rule: Host(`wiki.example.org`)
                  traefik.http.services.wiki.loadbalancer.server.port: 80
                  outrider.copies: pool
            END
            """;
    private static final String DATA_AND_CHAT = """
            timeout 120 sh -c 'until docker exec db-db-1 pg_isready -h 127.0.0.1; do sleep 1; done'
            docker run --rm --network container:db-db-1 stand-in/mediawiki php maintenance/install.php --confpath /tmp --dbtype postgres \\
                --dbserver 127.0.0.1 --dbname wiki --dbuser postgres --dbpass choose-a-password --pass a-password-of-the-test Wiki Admin
            docker run -d --name chat -l traefik.enable=true -l 'traefik.http.routers.chat.rule=Host(`chat.example.org`)' \\
                -l traefik.http.services.chat.loadbalancer.server.port=80 stand-in/mediawiki websocketd --port 80 --devconsole sed -u 's/^/got /'
            """;

    private static Nodes nodes;
    private static Onlookers onlookers;
    private static Connection chat;
    private static DockerHost first;
    private static DockerHost second;

    @BeforeAll
    static void twoHostsServeTheWiki() throws IOException {
        nodes = new Nodes();
        List<DockerHost> both = nodes.two();
        first = both.getFirst();
        second = both.getLast();
        onlookers = new Onlookers(nodes.hosts(), "https://wiki.example.org/index.php?title=Main_Page");
        start(first, ManualSection.DATABASE.file());
        first.sh(DATA_AND_CHAT);
        both.forEach(node -> node.sh(WIKI.formatted("1", "wiki") + UP));
        onlookers.requestAt(first, second);
        awaitRelease("1");
        awaitWell();
        String phone = ManualSection.PHONE.file().replace("https://ntfy.sh/our-secret-topic", Onlookers.TOPIC);
        both.forEach(node -> node.sh("cat >>/etc/bolabaden/watcher.yaml <<'END'\n" + phone + "END"));
        chat = onlookers.openWebSocket(second, "https://chat.example.org/");
        onlookers.takeAnswers();
    }

    @AfterAll
    static void down() throws IOException {
        try (Nodes _ = nodes;
                Onlookers _ = onlookers;
                Connection _ = chat) {
            Stream.of(first, second)
                    .filter(Objects::nonNull)
                    .forEach(node -> System.out.println(
                            node.run("docker logs bolabaden-outrider-1 2>&1").said()));
        }
    }

    private static void start(DockerHost node, String composeFile) {
        node.sh("docker compose -f - up -d <<'END'\n" + composeFile + "END");
    }

    private static String type(DockerHost node, int exit, String command) {
        Debian.Ended ended = nodes.reader().tries(node, "exec 2>&1; sudo " + command);
        System.out.println(node + "$ " + command + "\n" + ended.said());
        assertThat(ended.exit()).as(ended.said()).isEqualTo(exit);
        return ended.said();
    }

    private static String redeploy(DockerHost node, int exit, String release, String database) {
        node.sh(WIKI.formatted(release, database));
        return type(node, exit, "outrider redeploy wiki.example.org -- " + UP);
    }

    private static void eventually(ThrowingRunnable assertions) {
        await().atMost(TIMEOUT).pollInterval(Duration.ofSeconds(2)).untilAsserted(assertions);
    }

    private static void awaitWell() {
        List.of(first, second)
                .forEach(node -> eventually(
                        () -> assertThat(node.run("outrider status").said()).contains("All is well")));
    }

    private static void awaitRelease(String release) {
        eventually(() -> assertThat(onlookers.takeAnswers())
                .allMatch(
                        response -> response.status() == 200 && response.body().contains("Release " + release)));
    }

    private static void assertClientsGot(int status, String during) {
        List<ClientResponse> responses = onlookers.takeAnswers();
        System.out.println("figure: " + during + ": "
                + responses.stream().collect(Collectors.groupingBy(ClientResponse::status, Collectors.counting())));
        assertThat(responses).as(during).extracting(ClientResponse::status).containsOnly(status);
    }

    /** The response's frame is as long as this masked one, which says "hi". */
    private static void assertTheChatIsOpen() throws IOException {
        assertThat(chat.exchange(new byte[] {(byte) 0x81, (byte) 0x82, 0, 0, 0, 0, 'h', 'i'}))
                .asString()
                .endsWith("got hi");
    }

    @Test
    @Order(1)
    void aGoodUpdateLosesNoClient() throws IOException {
        assertThat(redeploy(first, 0, "2", "wiki")).contains("answers, and is back");
        assertThat(redeploy(second, 0, "2", "wiki")).contains("answers, and is back");

        assertClientsGot(200, "a good update");
        awaitRelease("2");
        assertTheChatIsOpen();
    }

    @Test
    @Order(2)
    void aBrokenUpdateGetsNoClientAndTheWayBackWorks() {
        assertThat(redeploy(first, 1, "3", "wikki"))
                .contains("500", "stays drained", "the image was wiki:2")
                .doesNotContain("is back");
        eventually(() -> assertThat(type(second, 0, "outrider drains"))
                .contains("its release failed")
                .doesNotContain("until"));
        assertThat(redeploy(first, 0, "2", "wiki")).contains("answers, and is back");

        awaitWell();
        assertClientsGot(200, "a broken update");
    }

    @Test
    @Order(3)
    void aMaintenanceClosesTheWikiAlone() throws IOException {
        assertThat(type(second, 0, "outrider drain wiki.example.org --message 'Back at 14:00.' --wait"))
                .contains("no session is left");
        onlookers.takeAnswers();
        first.sh("docker exec wiki-wiki-1 php maintenance/update.php --quick; " + UP + " --force-recreate");

        assertClientsGot(503, "a maintenance");
        assertThat(onlookers.takeAnswers()).allMatch(response -> response.body().contains("Back at 14:00."));
        assertTheChatIsOpen();
        type(first, 0, "outrider undrain wiki.example.org");
        awaitRelease("2");
        awaitWell();
    }

    @Test
    @Order(4)
    void aNewDatabaseCutsNothing() throws IOException {
        start(second, ManualSection.SECOND_DATABASE.file().replace("10.8.0.3", second.address()));

        eventually(() -> first.sh("docker exec db-db-1 pg_isready -h 172.17.0.1 -p 5433"));
        awaitWell();
        assertClientsGot(200, "a new database");
        assertTheChatIsOpen();
    }

    @Test
    @Order(5)
    void aPlannedRebootIsNoticedByNobody() {
        onlookers.requestAt(first);
        assertThat(type(second, 0, "outrider drain node2 --reason 'kernel update' --for 30m --wait"))
                .contains("no session is left");
        second.sh("docker stop $(docker ps -q)");
        second.crash();
        // Outlasts the two minutes that an alert waits by default.
        await().during(Duration.ofMinutes(3)).atMost(TIMEOUT).until(onlookers::messages, List::isEmpty);
        second.boot();
        eventually(
                () -> assertThat(nodes.hosts().get(second, "chat.example.org")).startsWith("200"));
        type(first, 0, "outrider undrain node2");
        awaitWell();
        onlookers.requestAt(first, second);

        assertClientsGot(200, "a planned reboot");
    }

    @Test
    @Order(6)
    void thePhoneGetsTheCrashAndItsAllClearAndNothingElse() {
        assertThat(onlookers.messages()).isEmpty();

        first.sh("kill -KILL $(docker inspect -f '{{.State.Pid}}' chat)");
        eventually(() -> assertThat(onlookers.messages()).isNotEmpty());
        assertThat(type(second, 1, "outrider status")).contains("chat.example.org is down");
        assertThat(nodes.hosts().get(second, "chat.example.org")).startsWith("503");
        first.sh("docker start chat");
        awaitWell();

        await().during(Duration.ofSeconds(30)).atMost(TIMEOUT).until(onlookers::messages, all -> all.size() >= 2);
        onlookers.messages().forEach(message -> System.out.println("figure: the phone got: " + message));
        assertThat(onlookers.messages())
                .satisfiesExactly(
                        crash -> assertThat(crash).contains("chat.example.org is down", "137"),
                        allClear -> assertThat(allClear).contains("chat.example.org is back"));
        assertClientsGot(200, "the crash of the chat");
    }
}
