package org.bolabaden.outrider.endtoend.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.acceptance.Outcome;
import org.bolabaden.outrider.acceptance.Request;
import org.bolabaden.outrider.acceptance.Scenario;
import org.bolabaden.outrider.blackbox.Debian;
import org.bolabaden.outrider.core.config.routes.HopHeaders;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Forty containers with ordinary labels on three Docker hosts, of which nothing is published and nothing is written
 * down.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Order(0)
class ContainersWithLabels {
    private static final String CLIENT = "10.99.0.99";
    private static final int APPLICATIONS = 40;
    private static final List<String> HOPS =
            List.of("X-Outrider-Hop;", "X-Outrider-Hop: 1", "X-Outrider-Hop: 2", "X-Outrider-Hop: 3");

    private static TraefikHosts hosts;

    @BeforeAll
    static void threeHosts() throws IOException {
        hosts = new TraefikHosts();
        hosts.start();
    }

    @AfterAll
    static void down() throws IOException {
        hosts.close();
    }

    @AfterEach
    void clientsLeave() {
        hosts.stopClients();
    }

    private static void everyNodeAnswers(String expected, String url, String... options) {
        for (DockerHost node : hosts.all()) {
            await(url + " at " + node)
                    .atMost(TraefikHosts.TIMEOUT)
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(300))
                    .until(() -> hosts.get(node, url, options), expected::equals);
        }
    }

    private static String echo(String container, String host, String path) {
        return String.join(" ", container, host, path, CLIENT) + "\n200";
    }

    /** Each fourth has a login, two hosts, a path of another node's host, or no rule at all. */
    private static String application(int number) {
        String name = "app" + number;
        return switch (number % 4) {
            case 0 -> hosts.container(name);
            case 1 ->
                hosts.container(
                        name,
                        ".rule=Host(`app" + (number - 1) + ".example.org`) && PathPrefix(`/help`)",
                        ".middlewares=" + name,
                        "http.middlewares." + name + ".stripprefix.prefixes=/help");
            case 2 ->
                hosts.container(
                        name,
                        ".rule=Host(`" + name + ".example.org`) || Host(`old-" + name + ".example.org`) || Host(`"
                                + name + ".node" + (1 + number % 3) + ".example.org`)");
            default ->
                hosts.container(
                        name,
                        ".rule=Host(`" + name + ".example.org`)",
                        ".middlewares=" + name,
                        "http.middlewares." + name + ".basicauth.users=me:{SHA}W6ph5Mm5Pz8GgiULbPgzG37mj9g=");
        };
    }

    private static void allAnswerEverywhere() {
        for (int number = 0; number < APPLICATIONS; number++) {
            String name = "app" + number;
            String host =
                    (number % 4 == 1 ? "app" + (number - 1) : number % 4 == 2 ? "old-" + name : name) + ".example.org";
            String site = "https://" + host + (number % 4 == 1 ? "/help" : "");
            everyNodeAnswers(echo(name, host, "/cart?id=1"), site + "/cart?id=1", "-u", "me:password");
        }
    }

    @Test
    @Order(1)
    void fortyStartAtOnceAndEachAnswersAtEachNodeAndSeesTheClient() {
        hosts.node(1).sh(hosts.container("nonsense", ".rule=Host(`nonsense"));
        IntStream.range(0, 3)
                .mapToObj(node -> CompletableFuture.runAsync(
                        () -> hosts.node(node + 1)
                                .sh(IntStream.range(0, APPLICATIONS)
                                                .filter(number -> number % 3 == node)
                                                .mapToObj(number -> application(number) + " &\n")
                                                .collect(Collectors.joining())
                                        + "wait"),
                        Thread::startVirtualThread))
                .toList()
                .forEach(CompletableFuture::join);

        allAnswerEverywhere();
        String discovered = hosts.node(1).sh(TraefikHosts.outrider() + " discovered");
        assertThat(discovered).contains("nonsense@docker", "has this node's name in it");
        assertThat(discovered.lines().filter(line -> line.contains("warning")))
                .as("only the warning of the hop by headers")
                .satisfiesExactly(only -> assertThat(only).contains("its own list of trusted proxies"));
    }

    @Test
    @Order(2)
    void noAnswerIsEmptyOrCut() {
        for (DockerHost node : hosts.all()) {
            for (String version : List.of("--http1.1", "--http2")) {
                String responses = hosts.get(node, "https://app[0-36:4].example.org/large?[1-5]", version);
                assertThat(responses.equals((TraefikHosts.large() + "200").repeat(50)))
                        .as("fifty whole answers of %s by %s", node, version)
                        .isTrue();
            }
        }
    }

    @Test
    @Order(3)
    void whatTheOwnerForbidsIsForbiddenAtEveryNodeWhateverAClientSends() {
        hosts.node(2)
                .sh(hosts.container(
                        "office",
                        ".middlewares=office",
                        "http.middlewares.office.ipallowlist.sourcerange=10.8.0.0/24"));
        hosts.node(2).sh(hosts.container("vault", ".tls.options=clients@file"));
        everyNodeAnswers("401 Unauthorized\n401", "https://app3.example.org/");
        everyNodeAnswers("Forbidden403", "https://office.example.org/");
        await().atMost(TraefikHosts.TIMEOUT)
                .until(
                        () -> hosts.get(
                                hosts.node(2),
                                "https://vault.example.org/",
                                "--cert",
                                hosts.file("client.pem").toString(),
                                "--key",
                                hosts.file("client.key").toString()),
                        "served by vault\n200"::equals);

        String list = HopHeaders.LIST + ": " + HopHeaders.list(List.of("10.8.0.0/24"));
        for (DockerHost node : hosts.all()) {
            for (String hop : HOPS) {
                assertThat(hosts.get(
                                node,
                                "https://{app3,office,vault}.example.org/",
                                "-H",
                                hop,
                                "-H",
                                list,
                                "-H",
                                "X-Forwarded-For: 10.8.0.1",
                                "-H",
                                "X-Real-Ip: 10.8.0.1"))
                        .as("%s with %s", node, hop)
                        .containsAnyOf("401", "418")
                        .doesNotContain("served by");
            }
        }
    }

    @Test
    @Order(4)
    void eachNodeGetsItsCertificateByHttpThoughTheCaAsksAnotherOne() {
        hosts.node(3).sh(hosts.container("deep", ".rule=Host(`beyond.wildcard.example.org`)"));

        everyNodeAnswers("served by deep\n200", "https://beyond.wildcard.example.org/");
    }

    @Test
    @Order(5)
    void aNewContainerIsAnsweredByEveryNodeWithinASecond() {
        hosts.awaitWell();
        double[] seconds = IntStream.range(0, 9)
                .mapToDouble(number -> hosts.secondsUntilAllAnswer(hosts.node(1 + number % 3), "new" + number))
                .sorted()
                .toArray();

        System.out.printf(
                "labels: answered by every node after %.2f s (median), %.2f s (worst)%n", seconds[4], seconds[8]);
        assertThat(seconds[4]).isLessThanOrEqualTo(1);
    }

    /** Starts it on the first and the last node, and has clients come. */
    private static Scenario copies(String name, int rate, String title) throws IOException {
        Stream.of(1, 3)
                .forEach(number ->
                        hosts.node(number).sh(hosts.container(name).replace(" -d ", " -d -l outrider.copies=pool ")));
        everyNodeAnswers("served by " + name + "\n200", "https://" + name + ".example.org/");
        hosts.request(name + ".example.org", rate);
        return new Scenario(hosts, "labels: " + title);
    }

    private static void allWereServedBy(String name, Outcome outcome) {
        outcome.neverFailed(name + ".example.org");
        assertThat(outcome.sent()).extracting(Request::server).containsOnly(name);
    }

    @Test
    @Order(6)
    void aRedeployLosesNobody() throws Exception {
        allWereServedBy(
                "shop",
                copies("shop", 500, "outrider redeploy")
                        .happens(() -> hosts.node(1)
                                .sh(TraefikHosts.outrider() + " redeploy shop -- sh -c \"docker rm -f shop && "
                                        + hosts.container("shop") + "\""))
                        .repaired(() -> {}));
    }

    @Test
    @Order(6)
    void withoutTheInstallerARollbackHasComposeStartTheEarlierImage() {
        String release = """
            mkdir -p /usr/local/store; cd /usr/local/store
            printf 'FROM nginx:1.31\\n%2$s\\n' | docker build -q -t store:%1$d - >/dev/null
            cat >compose.yaml <<'END'
            services:
              web:
                image: store:%1$d
                volumes: ["%3$s:/etc/nginx/nginx.conf:ro"]
                labels:
                  traefik.enable: true
                  traefik.http.routers.store.rule: Host(`store.example.org`)
                  traefik.http.routers.store.entrypoints: websecure
                  traefik.http.routers.store.tls.certresolver: letsencrypt
                  traefik.http.services.store.loadbalancer.server.port: 80
                hostname: store
            END
            """;
        DockerHost node = hosts.node(1);
        node.sh(release.formatted(1, "LABEL good=yes", hosts.file("nginx.conf")) + "docker compose up -d 2>&1");
        everyNodeAnswers(echo("store", "store.example.org", "/cart"), "https://store.example.org/cart");

        Debian.Ended ended = node.run("exec 2>&1; " + release.formatted(2, "CMD exit 3", hosts.file("nginx.conf"))
                + TraefikHosts.outrider() + " redeploy --anyway --rollback -- docker compose up -d");

        assertThat(ended.said()).contains("rolling web back to store:1", "the Compose file still names store:2");
        assertThat(ended.exit()).isOne();
        everyNodeAnswers(echo("store", "store.example.org", "/cart"), "https://store.example.org/cart");
        node.sh("cd /usr/local/store; docker compose down 2>&1");
    }

    @Test
    @Order(7)
    void aDrainedStopLosesNobody() throws Exception {
        String backend = " wiki.example.org/10.8.0.1:443";
        allWereServedBy(
                "wiki",
                copies("wiki", 500, "a container is drained and stopped")
                        .happens(() -> hosts.node(1)
                                .sh(TraefikHosts.outrider() + " drain" + backend + " --wait && docker stop wiki"))
                        .repaired(() -> hosts.node(1)
                                .sh("docker start wiki && " + TraefikHosts.outrider() + " undrain" + backend)));
    }

    @Test
    @Order(8)
    void aStopWithoutAWordCostsWhatItsOwnTraefikStillSendsIt() throws Exception {
        Outcome outcome = copies("blog", 150, "a container is stopped without a word")
                .happens(() -> hosts.node(1).sh("docker stop blog"))
                .lasts(Duration.ofSeconds(11))
                .repaired(() -> hosts.node(1).sh("docker start blog"));

        // At its own edge a label serves, and nothing of ours: there it fails until Docker has told Traefik.
        List<Request> failed = outcome.sent().stream().filter(Request::failed).toList();
        long dropped = failed.stream()
                .filter(request -> request.address().equals(hosts.node(1).address()))
                .mapToLong(Request::began)
                .max()
                .orElse(outcome.done());
        // Clients whose requests hang ask no more, so the label may last beyond the last failure, until the next
        // request there.
        long goneBy = outcome.sent().stream()
                .filter(request -> request.address().equals(hosts.node(1).address()) && request.began() > dropped)
                .mapToLong(Request::began)
                .min()
                .orElse(dropped);
        assertThat(outcome.requests()).isPositive();
        assertThat(dropped).isLessThan(outcome.done() + 2_000);
        assertThat(failed)
                .allMatch(request -> request.began() < Math.min(goneBy + 250, outcome.done() + 2_250))
                .noneMatch(request -> request.address().equals(hosts.node(3).address()));
    }

    @Test
    @Order(9)
    void aPortWithALabelOfOutridersIsServedByEachHaproxy() {
        hosts.node(2)
                .sh("docker run -d --restart always --hostname port -p 10.8.0.2:18080:80 -l outrider.tcp=8080:80"
                        + " nginx:1.31");
        for (DockerHost node : hosts.all()) {
            await().atMost(TraefikHosts.TIMEOUT)
                    .until(() -> node.run("grep :8080 /etc/haproxy/tcp.cfg").exit() == 0);
            node.sh("haproxy -D -W -S /run/master.sock -f /etc/haproxy/tcp.cfg");
        }

        everyNodeAnswers("served by port\n200", "http://any.example.org:8080/");
    }

    @Test
    @Order(10)
    void whenAllOutridersDieEverythingIsServedOn() throws Exception {
        allWereServedBy(
                "news",
                copies("news", 50, "all Outriders are killed")
                        .happens(() -> hosts.all().forEach(node -> node.sh("kill -9 $(cat /run/outrider.pid)")))
                        .meanwhile(ContainersWithLabels::allAnswerEverywhere)
                        .repaired(() -> hosts.all().forEach(hosts::startOutrider)));
    }

    @Test
    @Order(11)
    void aTraefikThatRestartsLosesNoName() {
        hosts.node(2).sh("docker restart -t 1 traefik");

        allAnswerEverywhere();
        assertThat(hosts.node(1).api("/api/v1/discovered").path("routes").size())
                .isGreaterThan(APPLICATIONS);
    }

    @Test
    @Order(12)
    void whenItsHostDiesItsCopyServesAndAfterTheBootAllAreBack() throws Exception {
        DockerHost dying = hosts.node(3);
        Outcome outcome = copies("mail", 50, "power fails at a host, and it boots")
                .happens(dying::crash)
                .settlesWhen(() -> hosts.node(2)
                        .api("/api/v1/services/mail.example.org")
                        .toString()
                        .contains("\"down\""))
                .lasts(Duration.ofSeconds(12))
                .repaired(() -> {
                    hosts.stopClients();
                    dying.boot();
                    hosts.startOutrider(dying);
                });

        // Until its checks have timed out, a node without the container hands some clients to the dead one.
        assertThat(outcome.lost())
                .allMatch(request -> request.address().equals(hosts.node(2).address()))
                .allMatch(request -> request.began()
                        < outcome.happened() + outcome.convergence().toMillis() + 2_000);
        allAnswerEverywhere();
    }
}
