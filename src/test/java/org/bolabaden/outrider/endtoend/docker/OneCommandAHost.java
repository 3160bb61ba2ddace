package org.bolabaden.outrider.endtoend.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.bolabaden.outrider.acceptance.LoadRequests;
import org.bolabaden.outrider.acceptance.Request;
import org.bolabaden.outrider.acceptance.Traffic;
import org.bolabaden.outrider.blackbox.Debian;
import org.bolabaden.outrider.deployment.ManualSection;
import org.bolabaden.outrider.features.dns.update.CloudflareStandIn;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * From empty Docker hosts to a fleet by the words of docs/get-started.md, and hosts that join and leave it while
 * clients come.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Order(0)
class OneCommandAHost {
    private static final String WIKI = "wiki.example.org";
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String ADD_FOURTH = "sudo outrider node add root@10.8.0.4 --public";

    private static DockerHosts hosts;
    private static Checkout checkout;
    private static Reader reader;
    private static final List<DockerHost> NODES = new ArrayList<>();

    @BeforeAll
    static void fourEmptyHosts() throws IOException {
        hosts = new DockerHosts();
        checkout = Checkout.on(hosts);
        reader = new Reader(checkout.directory(), hosts);
        for (int number = 1; number <= 4; number++) {
            NODES.add(hosts.up(number));
        }
        hosts.internet().publish(NODES.subList(0, 3));
    }

    @AfterAll
    static void down() {
        hosts.close();
    }

    private static DockerHost node(int number) {
        return NODES.get(number - 1);
    }

    private static void servesTheWikiByProxyHops(DockerHost node, int others) {
        await(node + " serves")
                .atMost(TIMEOUT)
                .until(() -> hosts.get(node, WIKI), response -> response.startsWith("200 served by"));
        await(node + " is well")
                .atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(
                                node.run("outrider status; outrider discovered").said())
                        .contains("All is well")
                        .matches("(?s)(.*, https +PROXY){" + others + "}.*"));
    }

    private static String trustedBy(DockerHost node) {
        return node.sh(
                "docker exec bolabaden-traefik-1 cat /etc/traefik/traefik.yml; cat /etc/bolabaden/node.env /etc/bolabaden/services.yaml");
    }

    /** Does that while 500 requests a second come to the first three nodes, none of which may fail. */
    private static String underLoad(String title, Supplier<String> change) throws IOException {
        Traffic traffic = hosts.request(
                new LoadRequests(Internet.DOMAIN, List.of("https://" + WIKI), Duration.ofMillis(2), true, 0, ""));
        try {
            await().atMost(TIMEOUT).until(() -> traffic.since(0).size() > 2_000);
            long began = System.currentTimeMillis();
            String said = change.get();
            long ended = System.currentTimeMillis();
            await().atMost(TIMEOUT).until(() -> traffic.since(ended).size() > 2_000);
            List<Request> requests = traffic.since(began);
            System.out.printf(
                    "figure: %s: %.1f s, %d requests meanwhile, %d failed%n%s",
                    title,
                    (ended - began) / 1e3,
                    requests.stream().filter(request -> request.began() < ended).count(),
                    requests.stream().filter(Request::failed).count(),
                    said);
            assertThat(requests)
                    .filteredOn(Request::failed)
                    .as("began at %d", began)
                    .isEmpty();
            assertThat(requests).map(Request::address).contains("10.8.0.1", "10.8.0.2", "10.8.0.3");
            return said;
        } finally {
            traffic.stop();
        }
    }

    @Test
    @Order(1)
    void threeCommandsAndAComposeFileGiveASiteOverTlsAtAllThreeHosts() throws IOException {
        ManualSection fleet = ManualSection.MAKE_THE_FLEET;
        assertThat(fleet.steps()).hasSize(2).allMatch(step -> step.lines().count() == 1);
        System.out.print(reader.follow(node(1), fleet).getLast());
        assertThat(ManualSection.THIRD_HOST.steps())
                .hasSize(1)
                .allMatch(step -> step.lines().count() == 1);
        reader.follow(node(1), ManualSection.THIRD_HOST);

        Files.writeString(
                Files.createDirectory(checkout.directory().resolve("wiki")).resolve("compose.yaml"),
                ManualSection.START_A_CONTAINER.file());
        assertThat(reader.follow(node(1), ManualSection.START_A_CONTAINER).getLast())
                .contains("served by");

        NODES.subList(0, 3).forEach(node -> servesTheWikiByProxyHops(node, 2));
        assertThat(node(2).sh("curl -si -H 'Host: " + WIKI + "' http://10.8.0.3/a"))
                .contains("https://" + WIKI + "/a");
    }

    @Test
    @Order(2)
    void theFilterLetsDockerBeReadAndNothingElse() {
        String ask =
                "curl -s -o /dev/null -w '%{http_code} ' --unix-socket /var/lib/bolabaden/docker-filter/docker.sock ";

        assertThat(node(1).sh(ask + "http://docker/v1.41/containers/json\n"
                        + ask + "-X POST http://docker/containers/wiki-wiki-1/stop\n"
                        + ask + "'http://docker/containers/wiki-wiki-1/archive?path=/etc'\n"
                        + ask + "http://docker/containers/wiki-wiki-1/logs"))
                .isEqualTo("200 403 403 403 ");
    }

    @Test
    @Order(3)
    void aCopyTakesOver() throws IOException {
        List<String> steps = ManualSection.FAILOVER.steps();
        reader.type(node(1), steps.get(0));
        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(reader.type(node(1), steps.get(1))).contains("on node2.example.org: healthy"));
        System.out.print(reader.type(node(1), steps.get(1)));

        assertThat(reader.type(node(1), steps.get(2)))
                .contains("served by "
                        + node(2).sh("docker exec wiki-wiki-1 hostname").strip());
        reader.type(node(1), "docker compose -f wiki/compose.yaml start");
    }

    @Test
    @Order(4)
    void aHostThatTheNodesCannotReachIsRefusedAndNothingIsChanged() {
        node(4).sh("iptables -A INPUT -p tcp --dport 9180 -j DROP");
        try {
            Debian.Ended ended = reader.tries(node(1), ADD_FOURTH + " 2>&1");

            assertThat(ended.exit()).as(ended.said()).isOne();
            assertThat(ended.said())
                    .contains(
                            "node1.example.org does not reach node4.example.org at 10.8.0.4, port 9180",
                            "nothing was changed");
            assertThat(node(4).sh("find /etc/bolabaden /var/lib/bolabaden -mindepth 1"))
                    .isEmpty();
            assertThat(trustedBy(node(1))).doesNotContain("10.8.0.4");
        } finally {
            node(4).sh("iptables -D INPUT -p tcp --dport 9180 -j DROP");
        }
    }

    @Test
    @Order(5)
    void aFourthHostJoinsAndLeavesWhileClientsCome() throws IOException {
        NODES.subList(0, 3).forEach(node -> servesTheWikiByProxyHops(node, 2));

        underLoad("node add", () -> reader.type(node(1), ADD_FOURTH + " 2>&1"));
        NODES.forEach(node -> servesTheWikiByProxyHops(node, 3));

        // On another node than the one that added it.
        underLoad("node remove", () -> reader.type(node(2), "sudo outrider node remove node4 2>&1"));
        for (DockerHost node : NODES.subList(0, 3)) {
            assertThat(trustedBy(node)).doesNotContain("10.8.0.4", "node4");
            servesTheWikiByProxyHops(node, 2);
            await().atMost(TIMEOUT).until(() -> node.sh("outrider drains"), drains -> !drains.contains("node4"));
        }
        String token = node(1).sh("cat /etc/bolabaden/secrets/peers_token").strip();
        assertThat(node(4).sh("""
                docker ps -aq; docker images -q 'outrider*'
                find /etc/bolabaden /var/lib/bolabaden -mindepth 1 -maxdepth 1 ! -name 'kept-*'
                find /usr/local/bin /etc/sysctl.d -name '*outrider*'
                grep -rl -e %s /var/lib/bolabaden || true
                """.formatted(token))).isEmpty();
    }

    @Test
    @Order(6)
    void anAddThatIsInterruptedAtAnyStepIsFinishedByTheNext() {
        for (String moment : List.of(
                "pgrep -f '^docker save'",
                "grep node4 /etc/bolabaden/services.yaml",
                "[ $(docker ps -q --filter label=com.docker.compose.service=traefik | wc -l) = 2 ]")) {
            assertThat(reader.interrupts(node(1), ADD_FOURTH, moment)).contains("run this again");
        }

        reader.type(node(1), ADD_FOURTH + " 2>&1");

        NODES.forEach(node -> servesTheWikiByProxyHops(node, 3));
        assertThat(node(1).sh("outrider node list")).hasLineCount(4);
        assertThat(node(1).sh("outrider drains")).doesNotContain("node4");
    }

    @Test
    @Order(7)
    void anEditOnAnyNodeIsServedByAll() {
        node(4).sh(
                        "echo 'http: {edited.example.org: {backends: [\"node1.example.org:80\"]}}' >>/etc/bolabaden/services.yaml");

        await().atMost(TIMEOUT)
                .until(() -> NODES.stream()
                        .allMatch(
                                node -> node.api("/api/v1/services").toString().contains("edited.example.org")));
    }

    @Test
    @Order(8)
    void aDeadNodeIsForgottenAndLosesItsRecord() {
        CloudflareStandIn cloudflare = hosts.internet().cloudflare();
        for (DockerHost node : List.of(node(3), node(4))) {
            // The hosts' Outrider trusts no stand-in for api.cloudflare.com, so it gets the API at its loopback.
            node.sh("""
                    setsid socat TCP-LISTEN:8053,bind=127.0.0.1,fork UNIX:%s >/dev/null 2>&1 </dev/null &
                    CF_DNS_API_TOKEN=%s /var/lib/bolabaden/bundle/helm-free-deploy/bootstrap.sh --set DNS=cloudflare --public-address 203.0.113.%s
                    echo '  api_url: http://127.0.0.1:8053/client/v4' >>/etc/bolabaden/watcher.yaml
                    """.formatted(
                            hosts.internet().cloudflareSocket(), CloudflareStandIn.TOKEN, NODES.indexOf(node) + 1));
        }
        await().atMost(TIMEOUT).until(() -> cloudflare.of("*.example.org"), records -> records.size() == 2);
        node(4).crash();
        await().atMost(TIMEOUT).until(() -> node(3).run("outrider peers").exit() == 1);

        assertThat(reader.type(node(3), "sudo outrider node remove 10.8.0.4 2>&1"))
                .contains("which is unreachable", "is removed", "still has the fleet's secrets");

        assertThat(List.of("example.org", "*.example.org"))
                .allSatisfy(name ->
                        assertThat(cloudflare.of(name)).containsExactly("203.0.113.3 outrider node=node3.example.org"));
        NODES.subList(0, 3).forEach(node -> assertThat(trustedBy(node)).doesNotContain("10.8.0.4", "node4"));
    }

    @Test
    @Order(9)
    void uninstallLeavesNothingButWhatItSays() {
        assertThat(reader.tries(node(1), "sudo outrider uninstall --yes 2>&1").said())
                .contains("is one of 3 nodes");

        assertThat(reader.type(node(1), "sudo outrider uninstall --yes --force --purge"))
                .contains("your own containers");

        assertThat(node(1).sh("""
                docker ps -a --format '{{.Names}}'; docker images -q 'outrider*'; docker volume ls -q
                find /etc/bolabaden /var/lib/bolabaden -mindepth 1
                find /usr/local/bin /etc/sysctl.d -name '*outrider*'
                git -C %s status --short --ignored helm-free-deploy
                """.formatted(checkout.directory()))).isEqualTo("wiki-wiki-1\n");
    }
}
