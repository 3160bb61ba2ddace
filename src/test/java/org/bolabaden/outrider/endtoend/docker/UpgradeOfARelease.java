package org.bolabaden.outrider.endtoend.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.bolabaden.outrider.acceptance.Outcome;
import org.bolabaden.outrider.acceptance.Request;
import org.bolabaden.outrider.acceptance.Scenario;
import org.bolabaden.outrider.deployment.ManualSection;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Three hosts that the scripts of a release have set up are upgraded by today's, while clients come. */
@Order(0)
class UpgradeOfARelease {
    private static final String OWN_FILES = """
            cd /etc/bolabaden
            sha256sum node.env services.yaml $(ls secrets/*_* | grep -v status_token) traefik/default.pem /var/lib/bolabaden/traefik/acme.json
            grep -Ev '^  (tcp_bind|read_token_file): ' watcher.yaml
            grep -c '^# Ours' traefik/traefik.yml
            """;

    /** Each release takes minutes, so {@code -Doutrider.upgrade.from=19d3e08} chooses one. */
    static List<String> releases() {
        return List.of(System.getProperty("outrider.upgrade.from", "0c4a58c,19d3e08,a80d493,633e50a,a2d4c0e,0946195")
                .split(","));
    }

    @ParameterizedTest
    @MethodSource("releases")
    void oneCommandUpgradesAFleetWhoseSitesHaveOneCopyAndFreesItFromTheCheckout(String release) throws IOException {
        try (VisitedFleet fleet = new VisitedFleet()) {
            fleet.checkout().goBackTo(release);
            fleet.install("--build jvm");
            fleet.checkout().pull();
            String command = ManualSection.UPGRADE.steps().getFirst();

            fleet.losesNoRequest("the upgrade from " + release, () -> {
                assertThat(fleet.type(fleet.node(1), command + (Nodes.JVM ? "" : " --build native")))
                        .containsOnlyOnce("docker build, of Outrider")
                        .contains("node2.example.org stays in service", "all nodes have");
                fleet.awaitWell();
            });
            fleet.deleteCheckout();

            assertThat(fleet.nodes()).allSatisfy(node -> {
                assertThat(node.sh("nft list tables")).contains("outrider_guard");
                assertThat(fromAContainer(node, 26379, "PING")).contains("NOAUTH");
                assertThat(fromAContainer(node, 9180, "GET /metrics HTTP/1.0")).contains(" 401 ");
                assertThat(node.sh("outrider node state node1.example.org")).doesNotContain("DRAINED");
                assertThat(fleet.type(node, "sudo /var/lib/bolabaden/bundle/helm-free-deploy/bootstrap.sh --dry-run"))
                        .contains("there is nothing to do");
            });
            assertThat(fleet.redis(fleet.node(1), 6379, "GET greeting")).contains("hello");
        }
    }

    /** Returns the first line of the response. */
    private static String fromAContainer(DockerHost node, int port, String request) {
        return node.sh("""
                docker run --rm nginx:1.29 timeout 20 bash -c 'exec 3<>/dev/tcp/%s/%d; printf "%s\\r\\n\\r\\n" >&3; head -n 1 <&3'
                """.formatted(node.address(), port, request));
    }

    @Test
    void noRequestFailsAndEachNodeKeepsItsFilesUntilItsOwnerAsksForMore() throws Exception {
        try (Nodes nodes = new Nodes()) {
            List<DockerHost> three = nodes.installRelease("151b60d");
            nodes.awaitWell();
            three.forEach(node -> node.sh("echo '# Ours' >>/etc/bolabaden/traefik/traefik.yml"));
            List<String> before = three.stream().map(node -> node.sh(OWN_FILES)).toList();
            assertThat(three.getFirst().sh("outrider version")).contains("0.1.0");
            nodes.pull();
            nodes.requestEvery(Duration.ofMillis(2));

            Outcome outcome = new Scenario(nodes, "upgrade.sh from 151b60d on all three hosts in turn")
                    .happens(() -> three.forEach(node -> upgrade(nodes, node)))
                    .repaired(() -> {});

            System.out.printf(
                    "figure: upgrade from 151b60d: %d requests and writes, failed: %s%n",
                    outcome.sent().size(),
                    outcome.sent().stream().filter(Request::failed).toList());
            outcome.neverFailed(Nodes.SITE);
            assertThat(outcome.lostWrites()).as("acknowledged writes lost").isZero();
            assertThat(three).map(node -> node.sh(OWN_FILES)).isEqualTo(before);
            assertThat(three)
                    .as("the one value that an upgrade changes")
                    .allSatisfy(node -> assertThat(node.sh("grep '^  tcp_bind: ' /etc/bolabaden/watcher.yaml"))
                            .isEqualTo("  tcp_bind: [\"%s\", \"172.17.0.1\"]\n", node.address()));
            assertThat(three)
                    .allSatisfy(node -> assertThat(node.sh("outrider version; docker ps"))
                            .doesNotContain("0.1.0", "docker-filter"));

            nodes.requestEvery(Duration.ofMillis(50));
            asksForDiscoveryAndTheRegistryOfPeers(nodes, three);
        }
    }

    /** This test reads the API and asks a Sentinel from another machine, with the token and the password. */
    private static void upgrade(Nodes nodes, DockerHost node) {
        nodes.reader().type(node, "sudo helm-free-deploy/upgrade.sh --clients-ready 2>&1");
        nodes.awaitWell();
    }

    private static void asksForDiscoveryAndTheRegistryOfPeers(Nodes nodes, List<DockerHost> three) {
        for (DockerHost node : three) {
            node.sh("printf '%s\\n' DISCOVERY=yes REGISTRY=peers >>/etc/bolabaden/node.env");
            upgrade(nodes, node);
        }
        three.getLast()
                .sh("docker run -d -l traefik.enable=true -l 'traefik.http.routers.a.rule=Host(`a.example.org`)'"
                        + " -l traefik.http.services.a.loadbalancer.server.port=80 nginx:1.29\n"
                        + "echo '# Edited' >>/etc/bolabaden/services.yaml");

        await().atMost(Duration.ofMinutes(2))
                .untilAsserted(() -> assertThat(three.getFirst()
                                .run(
                                        "curl -sS --resolve a.example.org:443:10.8.0.1 https://a.example.org/; cat /etc/bolabaden/services.yaml")
                                .said())
                        .contains("served by", "# Edited"));
    }
}
