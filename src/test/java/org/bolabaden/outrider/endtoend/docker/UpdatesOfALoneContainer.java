package org.bolabaden.outrider.endtoend.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.bolabaden.outrider.blackbox.Debian;
import org.bolabaden.outrider.deployment.ManualSection;
import org.bolabaden.outrider.endtoend.docker.Shoppers.Request;
import org.bolabaden.outrider.endtoend.rig.AuthServer;
import org.bolabaden.outrider.endtoend.rig.Connection;
import org.bolabaden.outrider.endtoend.rig.Operator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * The shop has one container on node1, with a {@code container_name} and data of its own, and needs 5 s to start. The
 * first test prints the table of bench/RESULTS.md. {@code -Doutrider.updates=2} makes it shorter.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Order(0)
class UpdatesOfALoneContainer {
    private static final int UPDATES = Integer.getInteger("outrider.updates", 10);
    private static final String SHOP = "shop.example.org";
    private static final String UP = "docker compose --progress quiet -f /usr/local/shop/compose.yaml up -d";
    private static final String GOOD = "sleep 5; exec nginx -g 'daemon off;'";
    private static final String FILES = """
            mkdir -p /usr/local/shop/data; cd /usr/local/shop; docker tag nginx:1.31 shop:%1$d
            cat >site <<'END'
            log_format orders '$request_method $uri';
            server {
              listen 80;
              access_log /data/log orders;
              location / { proxy_pass http://unix:/run/app.sock; }
              location /download/ { alias /data/; limit_rate 10k; }
            }
            server { listen unix:/run/app.sock; access_log off; return 200 "served by $hostname"; }
            END
            cat >compose.yaml <<'END'
            services:
              shop:
                image: shop:%1$d
                container_name: shop
                command: [sh, -c, "%2$s"]
                stop_grace_period: 2s
                volumes: ["./data:/data", "./site:/etc/nginx/sites-enabled/default:ro"]
                labels:
                  traefik.enable: true
                  traefik.http.routers.shop.rule: Host(`shop.example.org`)
                  traefik.http.routers.office.rule: Host(`shop.example.org`) && PathPrefix(`/office`)
                  traefik.http.routers.office.middlewares: office
                  traefik.http.middlewares.office.ipallowlist.sourcerange: 10.8.0.0/24, 127.0.0.1, 172.16.0.0/12
                  traefik.http.routers.admin.rule: Host(`shop.example.org`) && PathPrefix(`/admin`)
                  traefik.http.routers.admin.middlewares: login
                  traefik.http.middlewares.login.basicauth.users: "%3$s"
                  traefik.http.services.shop.loadbalancer.server.port: 80
                  outrider.copies: single
            END
            """;

    private static DockerHosts hosts;
    private static List<DockerHost> nodes;
    private static DockerHost first;
    private static int release;

    @BeforeAll
    static void twoHostsServeTheShop() throws IOException {
        hosts = new DockerHosts();
        Reader reader = new Reader(Checkout.on(hosts).directory(), hosts);
        nodes = List.of(hosts.up(1), hosts.up(2));
        first = nodes.getFirst();
        hosts.internet().publish(nodes);
        reader.follow(first, ManualSection.MAKE_THE_FLEET);
        write(GOOD);
        first.sh(UP);
        first.sh(
                "docker run -d --name chat -l traefik.enable=true -l 'traefik.http.routers.chat.rule=Host(`chat.example.org`)'"
                        + " -l traefik.http.services.chat.loadbalancer.server.port=80"
                        + " stand-in/mediawiki websocketd --port 80 --devconsole sed -u 's/^/got /'");
        awaitServed();
        nodes.forEach(
                node -> eventually(() -> node.run("outrider status").said().contains("All is well")));
    }

    @AfterAll
    static void down() {
        try (DockerHosts _ = hosts) {
            nodes.forEach(node -> node.run("docker logs bolabaden-outrider-1 >target/updates-" + node + ".log 2>&1"));
        }
    }

    private static void write(String command) {
        first.sh(FILES.formatted(++release, command, AuthServer.BASIC_USER));
    }

    private static void eventually(Callable<Boolean> condition) {
        await().atMost(VisitedFleet.TIMEOUT)
                .pollInterval(Duration.ofMillis(300))
                .until(condition);
    }

    private static void awaitServed() {
        nodes.forEach(node -> eventually(() -> hosts.get(node, SHOP).startsWith("200 served by")));
    }

    private static Debian.Ended type(String command) {
        Debian.Ended ended = first.run("exec 2>&1; " + command);
        System.out.println(first + "$ " + command + "\n" + ended.said());
        return ended;
    }

    private static <T> CompletableFuture<T> meanwhile(Supplier<T> work) {
        return CompletableFuture.supplyAsync(work, Thread::startVirtualThread);
    }

    /** Begins a redeploy of a good release, and returns when the old container is gone. */
    private static CompletableFuture<Debian.Ended> beginRedeploy(String options) {
        write(GOOD);
        CompletableFuture<Debian.Ended> command =
                meanwhile(() -> type("outrider redeploy " + options + " " + SHOP + " -- " + UP));
        eventually(() -> command.isDone()
                || first.run("docker ps --format {{.Image}}").said().contains("shop:" + release));
        return command;
    }

    /** Returns the headers and the body that a client gets, and then curl's exit code. */
    private static CompletableFuture<String> curl(DockerHost node, String path, String... options) {
        List<String> words = Stream.concat(
                        Stream.of(
                                "curl",
                                "-ski",
                                "-m",
                                "90",
                                "-w",
                                " exit %{exitcode}",
                                "--resolve",
                                SHOP + ":443:" + node.address(),
                                "https://" + SHOP + path),
                        Stream.of(options))
                .toList();
        String[] command = hosts.network().on(DockerHosts.CLIENT, words).toArray(String[]::new);
        return meanwhile(() -> Debian.run(100, command).said());
    }

    @Test
    @Order(1)
    void tenUpdatesLoseNoRequestAndEachPostArrivesOnce() throws IOException {
        List<Request> held = update("outrider redeploy " + SHOP + " -- " + UP);
        List<String> arrived = first.sh("sed -n 's/^POST //p' /usr/local/shop/data/log")
                .lines()
                .toList();
        List<Request> plain = update(UP);

        System.out.println("| command | requests | failed at node1 | failed at node2 | longest wait |");
        printRow("`docker compose up -d`", plain);
        printRow("`outrider redeploy`", held);
        System.out.println("figure: the application saw " + arrived.size() + " POST requests");
        assertThat(held).filteredOn(Request::failed).isEmpty();
        assertThat(arrived.stream().sorted())
                .isEqualTo(held.stream()
                        .filter(request -> request.method().equals("POST"))
                        .map(Request::path)
                        .sorted()
                        .toList());
        assertThat(plain).anyMatch(Request::failed);
    }

    private static List<Request> update(String command) throws IOException {
        try (Shoppers shoppers = new Shoppers(hosts, SHOP, nodes)) {
            for (int update = 0; update < UPDATES; update++) {
                write(GOOD);
                assertThat(type(command).exit()).isZero();
                shoppers.awaitServed();
            }
            return shoppers.stop();
        }
    }

    private static void printRow(String title, List<Request> requests) {
        List<Long> failed = nodes.stream()
                .map(node -> requests.stream()
                        .filter(request -> request.failed() && request.door().equals(node.address()))
                        .count())
                .toList();
        long longest = requests.stream().mapToLong(Request::millis).max().orElseThrow();
        System.out.printf(
                "| %s | %d | %d | %d | %.1f s |%n",
                title, requests.size(), failed.getFirst(), failed.getLast(), longest / 1e3);
    }

    @Test
    @Order(2)
    void aStrangerIsRefusedDuringTheHold() {
        CompletableFuture<Debian.Ended> command = beginRedeploy("");
        List<CompletableFuture<String>> responses = nodes.stream()
                .flatMap(node -> Stream.of(
                        curl(node, "/office", "-H", "X-Forwarded-For: 10.8.0.2"),
                        curl(node, "/admin"),
                        curl(node, "/admin", "-H", "Authorization: " + AuthServer.BASIC_LOGIN)))
                .toList();

        assertThat(responses)
                .map(response -> response.join().split(" ", 3)[1])
                .containsExactly("403", "401", "200", "403", "401", "200");
        assertThat(command.join().said()).contains("6 requests waited");
    }

    @Test
    @Order(3)
    void aDownloadFinishesAndAnEndlessOneEndsWithTheOldContainer() {
        first.sh("cd /usr/local/shop/data; yes | head -c 2000000 >endless; yes | head -c 50000 >short");
        CompletableFuture<String> endless = curl(nodes.getLast(), "/download/endless", "-o", "/dev/null");
        write(GOOD);
        CompletableFuture<Debian.Ended> command = meanwhile(() -> type("outrider redeploy " + SHOP + " -- " + UP));
        // One download follows another, so that one is running when the hold begins.
        while (!command.isDone()) {
            assertThat(curl(first, "/download/short", "-o", "/dev/null").join()).endsWith("exit 0");
        }

        assertThat(command.join().said()).contains("1 request did not finish in time", "1 request still ran");
        assertThat(command.join().exit()).isOne();
        assertThat(endless.join()).doesNotEndWith("exit 0").doesNotEndWith("exit 28");
    }

    @Test
    @Order(4)
    void aWebSocketEndsWithTheOldContainerAndItsReconnectWaitsForTheNew() throws IOException {
        byte[] hi = {(byte) 0x81, (byte) 0x82, 0, 0, 0, 0, 'h', 'i'};
        String url = "https://chat.example.org/";
        try (Onlookers client = new Onlookers(hosts, url);
                Connection old = client.openWebSocket(nodes.getLast(), url)) {
            CompletableFuture<Debian.Ended> command = meanwhile(
                    () -> type("outrider redeploy chat -- sh -c 'docker kill chat; sleep 2; docker start chat'"));
            assertThat(old.exchange(hi)).asString().endsWith("got hi");
            eventually(() -> !first.isRunning("chat"));

            try (Connection again = client.openWebSocket(nodes.getLast(), url)) {
                assertThat(command.join().said()).contains("1 request waited");
                assertThat(again.exchange(hi)).asString().endsWith("got hi");
            }
            assertThat(isOpen(old, hi)).isFalse();
        }
    }

    static boolean isOpen(Connection connection, byte[] frame) {
        try {
            return connection.exchange(frame).length > 0;
        } catch (IOException closed) {
            return closed instanceof SocketTimeoutException;
        }
    }

    @Test
    @Order(5)
    void aReleaseThatNeverComesUpGivesThePageAndTheWayBackWorks() {
        String redeploy = "outrider redeploy --hold 8s --timeout 20s " + SHOP + " -- " + UP;
        int good = release;
        write("echo the-database-is-missing; sleep 2; exit 1");
        CompletableFuture<Debian.Ended> command = meanwhile(() -> type(redeploy));
        eventually(() -> first.run("docker ps -a --format {{.Image}}").said().contains("shop:" + release));

        assertEachNodeGivesThePage();

        Debian.Ended bad = command.join();
        assertThat(bad.exit()).isOne();
        assertThat(bad.said()).contains("  the-database-is-missing", "got the maintenance page", "repeat this command");
        assertEachNodeGivesThePage();
        assertThat(first.sh("docker logs bolabaden-outrider-1 2>&1")).doesNotContain("the-database-is-missing");

        release = Integer.parseInt(Operator.printed(bad.said(), "the image was shop:([0-9]+)")) - 1;
        write(GOOD);
        assertThat(release).isEqualTo(good);
        assertThat(type(redeploy).exit()).isZero();
        awaitServed();
    }

    private static void assertEachNodeGivesThePage() {
        assertThat(nodes.stream().map(node -> curl(node, "/")).toList())
                .allSatisfy(response ->
                        assertThat(response.join()).contains(" 503", "retry-after: 120", "Down for maintenance"));
    }

    @Test
    @Order(6)
    void theSiteServesAgainAfterRedeployIsKilled() {
        killDuringAHold("kill -9 $(docker top bolabaden-outrider-1 -o pid,args | awk '/ redeploy / { print $1 }')");
    }

    @Test
    @Order(7)
    void theSiteServesAgainAfterOutriderIsKilledForGood() {
        killDuringAHold("docker kill bolabaden-outrider-1");

        assertThat(first.isRunning("bolabaden-outrider-1")).isFalse();
        first.sh("docker start bolabaden-outrider-1");
        eventually(() ->
                !first.sh("cat /etc/bolabaden/traefik/dynamic/bolabaden.yaml").contains(":hold"));
        awaitServed();
    }

    private static void killDuringAHold(String kill) {
        CompletableFuture<Debian.Ended> command = beginRedeploy("--hold 5m");
        first.sh(kill);
        long killed = System.nanoTime();

        assertThat(nodes.stream().map(node -> curl(node, "/", "-d", "order")).toList())
                .allSatisfy(response -> assertThat(response.join()).contains("served by"));
        Duration waited = Duration.ofNanos(System.nanoTime() - killed);
        System.out.println("figure: served " + waited.toMillis() + " ms after: " + kill);
        assertThat(waited).isLessThan(Duration.ofSeconds(30));
        assertThat(command.join().exit()).isNotZero();
        awaitServed();
        eventually(() -> !first.isRunning("bolabaden-outrider-1")
                || first.run("outrider redeploy " + SHOP + " -- true").exit() == 0);
    }
}
