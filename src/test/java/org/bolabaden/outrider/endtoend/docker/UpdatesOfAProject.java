package org.bolabaden.outrider.endtoend.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.bolabaden.outrider.blackbox.Debian;
import org.bolabaden.outrider.deployment.ManualSection;
import org.bolabaden.outrider.endtoend.docker.Shoppers.Request;
import org.bolabaden.outrider.endtoend.rig.Connection;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The store is one Compose project on node1: pages, an API below /api with a rate limit, a chat below /ws, and a database.
 * The image of the first two listens after 2 s, and has a health check with Docker's default timing. Both nodes get
 * requests and send alerts. {@code -Doutrider.updates=2} makes it shorter.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Order(0)
class UpdatesOfAProject {

    private static final int UPDATES = Integer.getInteger("outrider.updates", 30);
    private static final String STORE = "store.example.org";
    private static final String UP = "docker compose --progress quiet up -d";
    private static final String SERVES =
            "sed s/ROLE/$ROLE/\\;s/STATUS/%d/ /site >/etc/nginx/sites-enabled/default; sleep 2; exec nginx -g 'daemon off;'";
    private static final String GOOD = SERVES.formatted(200);
    private static final String ERRS = SERVES.formatted(500);
    private static final String CRASHES = "echo the-migration-has-failed; sleep 1; exit 3";
    private static final String FILES = """
            mkdir -p /usr/local/store/data; cd /usr/local/store
            docker build -q -t store:%1$d - >/dev/null <<'END'
            FROM nginx:1.31
            HEALTHCHECK CMD bash -c 'exec 3<>/dev/tcp/127.0.0.1/80'
            LABEL release=%1$d
            CMD %2$s
            END
            cat >site <<'END'
            log_format orders '$request_method $uri';
            server { listen 80; access_log /data/ROLE orders; location / { proxy_pass http://unix:/run/app.sock; } }
            server { listen unix:/run/app.sock; access_log off; return STATUS "served by ROLE"; }
            END
            cat >compose.yaml <<'END'
            x-application: &application
              restart: unless-stopped
              init: true
              depends_on: [db]
              volumes: ["./data:/data", "./site:/site:ro"]
            services:
              pages:
                <<: *application
                image: store:%3$d
                environment: {ROLE: pages}
                labels:
                  traefik.enable: true
                  traefik.http.routers.pages.rule: Host(`store.example.org`)
                  traefik.http.services.pages.loadbalancer.server.port: 80
              api:
                <<: *application
                image: store:%1$d
                environment: {ROLE: api}
                labels:
                  traefik.enable: true
                  traefik.http.routers.api.rule: Host(`store.example.org`) && PathPrefix(`/api`)
                  traefik.http.routers.api.middlewares: fair
                  traefik.http.middlewares.fair.ratelimit.average: 60
                  traefik.http.middlewares.fair.ratelimit.burst: 30
                  traefik.http.services.api.loadbalancer.server.port: 80
              chat:
                image: stand-in/mediawiki
                init: true
                command: [websocketd, --port, "8080", --devconsole, sed, -u, "s/^/got /"]
                environment: {RELEASE: %3$d}
                labels:
                  traefik.enable: true
                  traefik.http.routers.chat.rule: Host(`store.example.org`) && PathPrefix(`/ws`)
                  traefik.http.services.chat.loadbalancer.server.port: 8080
              db:
                image: postgres:17
                environment: {POSTGRES_PASSWORD: secret}
                ports: ["%4$s:15432:5432"]
                volumes: ["db:/var/lib/postgresql/data"]
                labels: {outrider.tcp: 5432}
            volumes: {db: {}}
            END
            """;

    private static DockerHosts hosts;
    private static List<DockerHost> nodes;
    private static DockerHost first;
    private static int release;
    private static int lastGood;

    @BeforeAll
    static void twoHostsServeTheStore() throws IOException {
        hosts = new DockerHosts();
        Reader reader = new Reader(Checkout.on(hosts).directory(), hosts);
        nodes = List.of(hosts.up(1), hosts.up(2));
        first = nodes.getFirst();
        hosts.internet().publish(nodes);
        reader.follow(first, ManualSection.MAKE_THE_FLEET);
        writeGoodRelease();
        first.sh("cd /usr/local/store; " + UP);
        first.sh("setsid /usr/bin/python3 - >>%s 2>/dev/null <<'END' &\n%sEND"
                .formatted(inbox(), EverydayCommands.RECEIVER.replace("127.0.0.1", first.address())));
        awaitWell();
        nodes.forEach(node -> node.sh("""
                echo 'notify: [{ntfy: {url: "http://%s:9999/alerts"}, alert_after: 0s}]' >>/etc/bolabaden/watcher.yaml
                outrider notify --test 2>&1
                """.formatted(first.address())));
    }

    @AfterAll
    static void down() throws IOException {
        try (DockerHosts _ = hosts) {
            nodes.forEach(node -> node.run("docker logs bolabaden-outrider-1 >target/project-" + node + ".log 2>&1"));
            System.out.println("messages: " + String.join("\n", messages()));
        }
    }

    private static Path inbox() {
        return hosts.directory().resolve("messages");
    }

    private static List<String> messages() throws IOException {
        return Files.readAllLines(inbox());
    }

    private static List<String> messagesAfter(int earlier) throws IOException {
        return messages().stream().skip(earlier).toList();
    }

    private static void writeGoodRelease() {
        lastGood = ++release;
        first.sh(FILES.formatted(release, GOOD, release, first.address()));
    }

    /** Only the API gets the new image. */
    private static void writeBadRelease(String command) {
        first.sh(FILES.formatted(++release, command, lastGood, first.address()));
    }

    private static void eventually(Callable<Boolean> condition) {
        await().atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofMillis(500))
                .until(condition);
    }

    private static void awaitWell() {
        nodes.forEach(node -> eventually(() -> hosts.get(node, STORE).equals("200 served by pages")
                && node.run("outrider status").said().contains("All is well")));
    }

    private static Debian.Ended type(String command) {
        Debian.Ended ended = first.run("exec 2>&1; cd /usr/local/store; " + command);
        System.out.println(first + "$ " + command + "\n" + ended.said());
        return ended;
    }

    /** Runs the work under requests for the pages and the API, and asserts that each POST has reached its own container once. */
    private static List<Request> withoutAFailedRequest(Runnable work) throws IOException {
        first.sh("cd /usr/local/store/data; : >pages; : >api");
        List<Request> ofPages;
        List<Request> ofApi;
        try (Shoppers pages = new Shoppers(hosts, STORE, nodes);
                Shoppers api = new Shoppers(hosts, STORE + "/api", nodes)) {
            work.run();
            pages.awaitServed();
            api.awaitServed();
            ofPages = pages.stop();
            ofApi = api.stop();
        }
        List<Request> all = Stream.concat(ofPages.stream(), ofApi.stream()).toList();
        long longest = all.stream().mapToLong(Request::millis).max().orElseThrow();
        System.out.printf(
                "figure: %d requests, %d failed, the longest wait %.1f s%n",
                all.size(), all.stream().filter(Request::failed).count(), longest / 1e3);
        assertThat(all).filteredOn(Request::failed).isEmpty();
        assertThat(arrivedAt("pages")).isEqualTo(posts(ofPages));
        assertThat(arrivedAt("api")).isEqualTo(posts(ofApi));
        return all;
    }

    private static List<String> arrivedAt(String container) {
        return first.sh("sed -n 's/^POST //p' /usr/local/store/data/" + container)
                .lines()
                .sorted()
                .toList();
    }

    private static List<String> posts(List<Request> requests) {
        return requests.stream()
                .filter(request -> request.method().equals("POST"))
                .map(Request::path)
                .sorted()
                .toList();
    }

    /** Talks in the chat until the command has ended, and connects again whenever the old container ends the connection. */
    private static void chatDuring(CompletableFuture<?> command) {
        byte[] hi = {(byte) 0x81, (byte) 0x82, 0, 0, 0, 0, 'h', 'i'};
        String url = "https://" + STORE + "/ws";
        try (Onlookers client = new Onlookers(hosts, url)) {
            while (!command.isDone()) {
                try (Connection connection = client.openWebSocket(nodes.getLast(), url)) {
                    assertThat(connection.exchange(hi)).asString().endsWith("got hi");
                    await().atMost(Duration.ofMinutes(3))
                            .pollInterval(Duration.ofMillis(500))
                            .until(() -> command.isDone() || !UpdatesOfALoneContainer.isOpen(connection, hi));
                }
            }
        } catch (IOException refused) {
            throw new AssertionError("the chat has refused a client", refused);
        }
    }

    @Test
    @Order(1)
    void goodReleasesInARowLoseNoRequestExitWithZeroAndSendNoAlert() throws IOException {
        int earlier = messages().size();

        List<Request> requests = withoutAFailedRequest(() -> {
            for (int update = 0; update < UPDATES; update++) {
                writeGoodRelease();
                CompletableFuture<Debian.Ended> command = CompletableFuture.supplyAsync(
                        () -> type("outrider redeploy --anyway -- " + UP), Thread::startVirtualThread);
                chatDuring(command);
                assertThat(command.join().said())
                        .contains(STORE + "/api", "cannot be held: only HTTP requests can wait");
                assertThat(command.join().exit()).isZero();
            }
        });

        assertThat(requests)
                .allMatch(request -> request.millis() < 30_000, "waits less than for Docker's first health check");
        awaitWell();
        assertThat(messagesAfter(earlier)).isEmpty();
    }

    static Stream<String> badReleases() {
        return Stream.of(CRASHES, ERRS);
    }

    @ParameterizedTest
    @MethodSource("badReleases")
    @Order(2)
    void aRollbackLosesNoRequest(String bad) throws IOException {
        writeBadRelease(bad);

        withoutAFailedRequest(() -> {
            Debian.Ended ended =
                    type("outrider redeploy --anyway --rollback -- sh -c '" + UP + "; docker image prune -f'");
            assertThat(ended.said()).contains("rolling api back to store:" + lastGood, "correct the Compose file");
            assertThat(ended.exit()).isOne();
        });

        awaitWell();
    }

    @ParameterizedTest
    @MethodSource("badReleases")
    @Order(3)
    void withoutARollbackItIsAnOutageWithOneAlertThatAGoodUpEnds(String bad) throws IOException {
        int earlier = messages().size();
        writeBadRelease(bad);

        Debian.Ended ended = type("outrider redeploy --anyway --timeout 10s -- " + UP);

        assertThat(ended.exit()).isOne();
        assertThat(ended.said()).contains(STORE + "/api does not answer", "the last log lines of store-api-1");
        eventually(() -> !messagesAfter(earlier).isEmpty());
        for (DockerHost node : nodes) {
            assertThat(node.run("outrider status").said())
                    .contains("the release of store on")
                    .doesNotContain("planned");
            assertThat(hosts.get(node, STORE)).isEqualTo("200 served by pages");
        }
        writeGoodRelease();
        type(UP);
        awaitWell();
        eventually(() -> messagesAfter(earlier).size() > 1);
        assertThat(messagesAfter(earlier))
                .satisfiesExactly(
                        alert -> assertThat(alert).contains("the release of store on"),
                        end -> assertThat(end).contains("back"));
    }

    @Test
    @Order(4)
    void ctrlCSaysWhatIsLeftAndWhatToTypeBeforeThePromptIsBack() {
        String slow = "sh -c 'touch /run/begun; sleep 60'";

        Debian.Ended ended = type("set -m; env --default-signal=INT outrider redeploy --anyway -- " + slow
                + " & until [ -e /run/begun ]; do sleep 0.1; done; kill -INT -$!; wait $!");

        assertThat(ended.said()).contains("interrupted before the health of", "to finish the update, run: " + slow);
        assertThat(ended.exit()).isEqualTo(130);
        awaitWell();
    }

    @Test
    @Order(5)
    void theManualsRecipeUpdatesAllHostsAndStopsAtTheFirstFailure() throws IOException {
        nodes.forEach(DockerHost::serveSsh);

        Path laptop = Files.createDirectories(hosts.directory().resolve("laptop"));
        String file = ManualSection.COPIES.file().replace("traefik/whoami", "nginx:1.31");
        nodes.forEach(
                node -> node.sh("mkdir -p /srv/wiki; cd /srv/wiki; cat >compose.yaml <<'END'\n" + file + "END\n" + UP));
        nodes.forEach(node -> eventually(() ->
                node.api("/api/v1/services/wiki.example.org").path("healthy").asInt() == 2));
        String recipe = "exec 2>&1; cd " + laptop + "\n"
                + ManualSection.ALL_HOSTS.steps().getFirst();
        String release =
                "docker inspect wiki-wiki-1 -f '{{.Config.Labels.release}} {{.State.Running}}'; docker ps -a; docker images";

        try (Shoppers clients = new Shoppers(hosts, "wiki.example.org", nodes)) {
            Files.writeString(laptop.resolve("compose.yaml"), file + "      release: good\n");
            System.out.println(first.sh(recipe));
            Files.writeString(
                    laptop.resolve("compose.yaml"), file + "      release: bad\n    entrypoint: [/missing]\n");
            Debian.Ended bad = first.run(recipe);

            assertThat(bad.said()).containsOnlyOnce("rolling wiki back to nginx:1.31");
            assertThat(bad.exit()).isNotZero();
            assertThat(clients.stop()).filteredOn(Request::failed).isEmpty();
        }
        nodes.forEach(
                node -> assertThat(node.sh(release)).startsWith("good true").doesNotContain("outrider-previous"));
    }
}
