package org.bolabaden.outrider.endtoend.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.bolabaden.outrider.endtoend.docker.GrownHosts.BANNED;
import static org.bolabaden.outrider.endtoend.docker.GrownHosts.STRANGER;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.bolabaden.outrider.deployment.ManualSection;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * One container of each kind that a host collects over the years, with its own Traefik, plugins and catch-all, spread
 * over three Docker hosts. Every node answers as the one host did. The tests with an order come last, since they start
 * and stop containers.
 */
@Order(0)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class AGrownStackOnThreeHosts {
    private static final String FROM_A_FILE = "\"provider\":\"file\"";
    private static final String[] KEY = {"-H", "X-Api-Key: letmein"};
    private static final int LATE = Order.DEFAULT + 1;
    private static GrownHosts hosts;

    @BeforeAll
    static void threeHosts() throws IOException {
        hosts = new GrownHosts();
        hosts.start();
        soonAtEveryNode(node -> assertThat(node.api("/api/v1/discovered").path("hops"))
                .filteredOn(hop -> hop.path("scheme").asText().equals("https"))
                .extracting(hop -> hop.path("way").asText() + hop.path("reason").asText())
                .containsExactly("proxy", "proxy"));
    }

    @AfterAll
    static void down() {
        hosts.close();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            example.org,                    front on n[12],
            wiki.example.org,               wiki on n1,
            wiki-stack.example.org,         wiki on n1,
            manual.example.org,             manual on n1,
            mesh.example.org,               mesh on n1,     8081
            mesh.example.org/figures,       mesh on n1,     9090
            mesh.example.org/ui,            mesh-ui on n1,
            player.example.org,             player on n2,   8443
            player.example.org/x/list.m3u8, player on n2,   7000
            ledger.example.org,             ledger on n2,
            """)
    void everyNodeServesAContainerWhichSeesTheClientUnlessThatIsBanned(String place, String container, String port) {
        soonAtEveryNode(node -> {
            GrownAnswer response = get(node, place);
            assertThat(response.container()).matches(container);
            assertThat(response.field("real")).isEqualTo(STRANGER);
            assertThat(response.field("port")).matches(port == null ? "\\d+" : port);
        });
        hosts.all()
                .forEach(node ->
                        assertThat(hosts.get(BANNED, node, place).status()).isEqualTo(403));
    }

    @Test
    void everyNodeAsksForTheLoginAndRedirectsTheFormerName() {
        soonAtEveryNode(node -> {
            assertThat(get(node, "editor.example.org", KEY).container()).isEqualTo("editor on n3");
            assertThat(get(node, "editor.example.org").status()).isEqualTo(401);
            GrownAnswer former = get(node, "ide.example.org/x");
            assertThat(former.status()).isEqualTo(302);
            assertThat(former.field("location")).isEqualTo("https://editor.example.org/x");
        });
    }

    @Test
    void onlyTheNamesWithALoginAreSaidToBeBehindOne() {
        soonAtEveryNode(node -> assertThat(node.api("/api/v1/discovered").path("routes"))
                .filteredOn(route -> route.path("guard").asText().equals("login"))
                .extracting(route -> route.path("service").asText().replaceFirst("[.].*", ""))
                .containsExactlyInAnyOrder("editor", "editor-stack", "logs", "logs-stack"));
    }

    @Test
    void eachNodeAnswersWithItsOwnCopyToolAndDashboard() {
        soonAtEveryNode(node -> {
            String name = hosts.name(node);
            assertThat(get(node, "signin.example.org").container()).isEqualTo("signin on " + name);
            for (String logs : List.of("logs.example.org", "logs-stack.example.org")) {
                assertThat(get(node, logs).status()).isEqualTo(401);
                assertThat(get(node, logs, KEY).container()).isEqualTo("logs on " + name);
            }
            assertThat(get(node, "proxy.example.org/api/http/routers/proxy@docker")
                            .text())
                    .contains("proxy." + name + ".example.org");
        });
    }

    @Test
    void everyNodePassesTlsThroughToTheContainersThatEndItThemselves() {
        soonAtEveryNode(node -> {
            assertThat(get(node, "store.example.org", "--insecure").container()).isEqualTo("store on n3");
            assertThat(get(node, "cache.example.org", "--insecure").container()).isEqualTo("cache on n2");
        });
    }

    @Test
    void aNameWithANodesNameIsServedByThatNodeAlone() {
        soonAtEveryNode(node -> {
            boolean own = node == hosts.node(1);
            assertThat(get(node, "wiki.n1.example.org").status()).isEqualTo(own ? 200 : 0);
            assertThat(get(node, "n1.example.org").status()).isEqualTo(own ? 200 : 503);
        });
    }

    @Test
    void theUsersCatchAllAnswersForAllOtherNamesAndOutriderWritesNone() {
        soonAtEveryNode(node -> {
            assertThat(get(node, "other.example.org").status()).isEqualTo(503);
            assertThat(node.sh("cat /srv/stack/dynamic/outrider.yaml")).doesNotContain(":catchall");
        });
    }

    @Test
    void statusFindsNoFault() {
        soonAtEveryNode(node -> assertThat(hosts.outrider(node, "status")).contains("All is well"));
    }

    @Test
    void noTraefikLacksAnythingAndOnlyTraefikMayReadTheKeyOfTheHop() throws IOException {
        String[] shown = ManualSection.OWN_TRAEFIK_LINES
                .blocks("console")
                .getFirst()
                .substring("$ ".length())
                .split("\n", 2);
        for (DockerHost node : hosts.all()) {
            assertThat(hosts.type(node, shown[0])).startsWith(shown[1].strip());
            assertThat(node.sh("stat -c %a /srv/stack/dynamic/outrider.yaml")).startsWith("640");
        }
    }

    @Test
    @Order(LATE)
    void anImportedCertificateIsShownByEveryTraefikAlsoOneThatIsNotRoot() {
        hosts.node(1).sh("""
                install -d -m 750 -g 65532 /etc/bolabaden/import && cd /etc/bolabaden/import
                openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=imported \\
                    -CA /srv/stack/certs/ca.pem -CAkey /srv/stack/certs/ca.key -keyout wiki.key -out wiki.pem \\
                    -addext basicConstraints=CA:FALSE -addext subjectAltName=DNS:wiki.example.org
                chgrp 65532 wiki.key && chmod 640 wiki.key
                echo 'certificates: {import_dir: /etc/bolabaden/import}' >>/etc/bolabaden/watcher.yaml
                """);
        hosts.all().subList(1, 3).forEach(node -> node.sh("echo 'certificates: {}' >>/etc/bolabaden/watcher.yaml"));

        soonAtEveryNode(node -> {
            assertThat(node.run("openssl s_client -servername wiki.example.org %s:443 </dev/null"
                                    .formatted(node.address()))
                            .said())
                    .containsPattern("subject=CN ?= ?imported");
            assertThat(get(node, "wiki.example.org").container()).isEqualTo("wiki on n1");
        });
        String group = hosts.node(2).sh("docker exec proxy id -g").strip();
        assertThat(hosts.node(2)
                        .sh("stat -c '%a %g' /srv/stack/dynamic/outrider-certificates.yaml")
                        .strip())
                .isEqualTo("640 " + group);
    }

    @Test
    @Order(LATE + 3)
    void anUpgradeAndASecondRunOfTheInstallerLeaveTheUsersContainersAlone() {
        String containers = "docker ps -q | sort";
        String before = hosts.node(1).sh(containers);

        assertThat(hosts.type(hosts.node(1), "sudo helm-free-deploy/upgrade.sh --anyway"))
                .contains("there is nothing to do", "Nothing is missing.", "n1 is up to date");
        assertThat(hosts.node(1).sh(containers)).isEqualTo(before);
    }

    @Test
    @Order(LATE + 4)
    void aRemovedNodeHasItsDirectoryAsItWasAndItsProjectStillStarts() {
        DockerHost removed = hosts.node(3);

        hosts.type(hosts.node(1), "sudo outrider node remove n3 --force");
        hosts.compose(removed, "up -d");

        assertThat(removed.sh("docker ps -a; ls -A /srv/stack/dynamic")).doesNotContain("outrider");
        assertThat(removed.sh("stat -c '%a %u:%g' /srv/stack/dynamic")).startsWith("755 1000:1000");
        await().atMost(TraefikHosts.TIMEOUT).untilAsserted(() -> {
            assertThat(get(removed, "editor.example.org", KEY).container()).isEqualTo("editor on n3");
            assertThat(get(removed, "wiki.example.org").status()).isEqualTo(503);
        });
    }

    @Test
    @Order(LATE)
    void theCopiesServeANodeWhileItsOwnIsStopped() {
        hosts.compose(hosts.node(1), "stop signin front");

        soonAtEveryNode(node -> {
            assertThat(containers(node, "signin.example.org")).allMatch(one -> one.matches("signin on n[23]"));
            assertThat(containers(node, "example.org")).containsOnly("front on n2");
        });

        hosts.compose(hosts.node(1), "start signin front");
        soonAtEveryNode(node ->
                assertThat(containers(node, "signin.example.org")).containsOnly("signin on " + hosts.name(node)));
    }

    @Test
    @Order(LATE)
    void twoContainersOfOneHostMayRunOnDifferentNodes() {
        hosts.compose(hosts.node(1), "rm -sf mesh-ui");
        hosts.compose(hosts.node(3), "--profile apart up -d mesh-ui");

        soonAtEveryNode(node -> {
            assertThat(containers(node, "mesh.example.org/ui")).containsOnly("mesh-ui on n3");
            assertThat(get(node, "mesh.example.org/").field("port")).isEqualTo("8081");
            assertThat(get(node, "mesh.example.org/figures").field("port")).isEqualTo("9090");
        });
        assertThat(hosts.outrider(hosts.node(2), "explain mesh.example.org/ui")).contains("from n3");
    }

    @Test
    @Order(LATE + 1)
    void aSecondCopyIsRefusedWithoutAnyLabel() {
        hosts.compose(hosts.node(3), "--profile mistake up -d ledger");

        soonAtEveryNode(
                node -> assertThat(hosts.outrider(node, "status")).contains("outrider forget ledger.example.org"));
        soonAtEveryNode(
                node -> assertThat(containers(node, "ledger.example.org")).containsOnly("ledger on n2"));
        assertThat(hosts.outrider(hosts.node(3), "explain ledger.example.org/")).contains("from n2");
    }

    @Test
    @Order(LATE + 2)
    void aToolThatIsKeptToItsNodeIsNeverAnsweredByAnotherNodes() {
        soonAtEveryNode(node -> assertThat(routersOfLogs(node)).contains(FROM_A_FILE));
        for (DockerHost node : hosts.all()) {
            node.sh(
                    "echo 'services: {logs: {labels: {outrider.copies: this-node-only}}}' >/srv/stack/compose.override.yaml");
            hosts.compose(node, "up -d logs");
        }
        soonAtEveryNode(node -> {
            assertThat(node.api("/api/v1/discovered").path("routes").toString()).doesNotContain("logs");
            // Traefik takes Outrider's file up to two seconds later.
            assertThat(routersOfLogs(node)).contains("logs@docker").doesNotContain(FROM_A_FILE);
            assertThat(get(node, "logs.example.org", KEY).container()).isEqualTo("logs on " + hosts.name(node));
        });

        hosts.compose(hosts.node(1), "stop logs");

        await().during(Duration.ofSeconds(5)).atMost(TraefikHosts.TIMEOUT).until(() -> {
            GrownAnswer response = get(hosts.node(1), "logs.example.org", KEY);
            assertThat(response.field("node")).isEmpty();
            return response.status() >= 400;
        });
    }

    private static String routersOfLogs(DockerHost node) {
        return get(node, "proxy.example.org/api/http/routers?search=logs.example.org")
                .text();
    }

    private static GrownAnswer get(DockerHost node, String place, String... options) {
        return hosts.get(STRANGER, node, place, options);
    }

    /** Enough answers to meet each member of a pool. */
    private static List<String> containers(DockerHost node, String place) {
        return IntStream.range(0, 6)
                .mapToObj(request -> get(node, place).container())
                .toList();
    }

    private static void soonAtEveryNode(Consumer<DockerHost> assertion) {
        for (DockerHost node : hosts.all()) {
            await("at " + hosts.name(node))
                    .atMost(TraefikHosts.TIMEOUT)
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofSeconds(1))
                    .untilAsserted(() -> assertion.accept(node));
        }
    }
}
