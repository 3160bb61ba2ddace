package org.bolabaden.outrider.endtoend.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.bolabaden.outrider.endtoend.docker.BridgedHosts.BANNED;
import static org.bolabaden.outrider.endtoend.docker.BridgedHosts.LAN_USER;
import static org.bolabaden.outrider.endtoend.docker.BridgedHosts.STRANGER;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Three Docker hosts whose Traefik runs in a bridge network, with a plugin that bans an address and a login that spares
 * the LAN. Both are on the owner's routers alone, so they judge rightly only if the hop carries the client's address.
 */
@Order(0)
class TraefikInABridgeNetwork {
    private static final String[] FORGED = {"X-Forwarded-For: 10.8.0.1", "X-Real-Ip: 10.8.0.1"};

    private static BridgedHosts hosts;

    @BeforeAll
    static void threeHosts() throws IOException {
        hosts = new BridgedHosts();
        hosts.start();
    }

    @AfterAll
    static void down() {
        hosts.close();
    }

    @BeforeEach
    void everyNameIsServedByTheProxyHop() {
        soonAtEveryNode(node -> {
            assertThat(hops(node)).extracting(hop -> hop.path("way").asText()).containsExactly("proxy", "proxy");
            for (String name : List.of("wiki", "forum", "admin")) {
                assertThat(hosts.get(LAN_USER, node, name)).isEqualTo(name + " sees " + LAN_USER + " 200");
            }
        });
    }

    @Test
    void anApplicationSeesTheClientAtEveryNodeWhateverItClaims() {
        for (DockerHost node : hosts.all()) {
            assertThat(hosts.get(STRANGER, node, "wiki", FORGED)).isEqualTo("wiki sees " + STRANGER + " 200");
        }
    }

    @Test
    void theOwnersPluginBansItsAddressAtEveryNode() {
        for (DockerHost node : hosts.all()) {
            assertThat(hosts.get(BANNED, node, "forum", FORGED)).isEqualTo("banned 403");
            assertThat(hosts.get(STRANGER, node, "forum")).isEqualTo("forum sees " + STRANGER + " 200");
        }
    }

    @Test
    void theOwnersLoginAsksAStrangerAtEveryNode() {
        for (DockerHost node : hosts.all()) {
            assertThat(hosts.get(STRANGER, node, "admin", FORGED)).isEqualTo("log in 401");
            assertThat(hosts.get(STRANGER, node, "admin", "Authorization: Bearer password"))
                    .isEqualTo("admin sees " + STRANGER + " 200");
        }
    }

    @Test
    void theCopyServesEveryNodeWhileAContainerIsStopped() {
        hosts.compose(hosts.node(1), "stop shop");

        soonAtEveryNode(node -> {
            for (int request = 0; request < 4; request++) {
                assertThat(hosts.get(STRANGER, node, "shop")).isEqualTo("shop-node2 sees " + STRANGER + " 200");
            }
        });
    }

    /**
     * The first rule is what a mesh VPN adds. The second keeps Docker's own rule from the nodes, so its userland proxy
     * takes them.
     */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "POSTROUTING -s 10.8.0.0/24 -m conntrack --ctstate DNAT -j MASQUERADE",
                "PREROUTING -s 10.8.0.0/24 -p tcp --dport 443 -j ACCEPT"
            })
    void masqueradingBetweenTheNodesIsReportedAndLetsNoStrangerIn(String rule) {
        for (DockerHost node : hosts.all()) {
            node.sh("iptables -t nat -I " + rule);
            // A rule of NAT holds for new connections only.
            hosts.compose(node, "restart -t 1 traefik");
        }
        try {
            soonAtEveryNode(node -> {
                noStrangerGetsIn(node);
                assertThat(hops(node))
                        .hasSize(2)
                        .allSatisfy(
                                hop -> assertThat(hop.path("reason").asText()).containsIgnoringCase("masquerad"));
                assertThat(hosts.get(STRANGER, node, "wiki")).matches("wiki sees " + STRANGER + " 200|(?s).* 418");
            });
            hosts.all().forEach(TraefikInABridgeNetwork::noStrangerGetsIn);
            assertThat(hosts.node(1).api("/api/v1/discovered").path("unserved").findValuesAsText("host"))
                    .contains("forum.example.org", "admin.example.org");
        } finally {
            hosts.all().forEach(node -> node.sh("iptables -t nat -D " + rule));
        }

        everyNameIsServedByTheProxyHop();
    }

    /** Throws no assertion error, since a wait would try again after one. */
    private static void noStrangerGetsIn(DockerHost node) {
        for (String response : List.of(hosts.get(BANNED, node, "forum"), hosts.get(STRANGER, node, "admin"))) {
            if (response.contains(" sees ")) {
                throw new IllegalStateException("a stranger got in by " + node + ": " + response);
            }
        }
    }

    private static List<JsonNode> hops(DockerHost node) {
        return node.api("/api/v1/discovered")
                .path("hops")
                .valueStream()
                .filter(hop -> hop.path("scheme").asText().equals("https"))
                .toList();
    }

    private static void soonAtEveryNode(Consumer<DockerHost> assertion) {
        await().atMost(TraefikHosts.TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> hosts.all().forEach(assertion));
    }
}
