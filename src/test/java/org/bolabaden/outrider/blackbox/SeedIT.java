package org.bolabaden.outrider.blackbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.bolabaden.outrider.blackbox.SeedHost.RESOURCES;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every example of the first user's design document, word for word, on each of his three nodes. */
@Execution(ExecutionMode.CONCURRENT)
class SeedIT {
    private static final String PORT_IS_LEFT = "warning: tcp.redis-main: port 6379";

    @TempDir
    Path directory;

    private final List<SeedNode> all = new ArrayList<>();
    private NodesInNamespaces nodes;

    @BeforeEach
    void install() throws IOException {
        nodes = new NodesInNamespaces(directory, 3);
        for (int number = 1; number <= 3; number++) {
            all.add(new SeedNode(nodes, number));
        }
    }

    @AfterEach
    void stop() {
        if (nodes != null) {
            nodes.close();
        }
    }

    private SeedNode node(int number) {
        return all.get(number - 1);
    }

    @Test
    void everyNodeServesHisSitesAndHisRedis() throws IOException {
        Process firstSite = node(1).startSite("site", 8080);
        node(2).startSite("site", 8080);
        node(3).startSite("dozzle", 9999);
        node(2).startRedis();
        all.forEach(node -> node.sidecar().launch());
        List<Process> haproxies = new ArrayList<>();
        for (SeedNode node : all) {
            eventually(() -> assertThat(node.hasRenderedFiles())
                    .as("%s %s", node.sidecar().errors(), node.sidecar().events())
                    .isTrue());
            haproxies.add(node.startProxies());
        }
        for (SeedNode node : all) {
            eventually(() -> assertThat(node.page("dozzle.bolabaden.org")).isEqualTo("dozzle on node3"));
        }
        assertThat(node(1).sidecar().events().toString())
                .containsOnlyOnce("reload_ignored")
                .doesNotContain("reload_failed");
        // It starts after HAProxy, and finds its port free.
        Process firstRedis = node(1).startRedis();

        for (SeedNode node : List.of(node(1), node(2))) {
            eventually(() -> assertThat(node.page("bolabaden.org")).isEqualTo("site on " + node));
            eventually(() -> assertThat(node.redis()).isEqualTo(node.toString()));
            node.sidecar().awaitEvent("port_not_bound", _ -> true);
        }
        eventually(() -> assertThat(node(3).redis()).isEqualTo("node1"));

        firstSite.destroyForcibly();
        firstRedis.destroyForcibly();

        for (SeedNode node : all) {
            eventually(() -> assertThat(node.page("bolabaden.org")).isEqualTo("site on node2"));
        }
        eventually(() -> assertThat(node(3).outrider("status").out()).contains("'primary: node2.bolabaden.org'"));
        assertThat(node(3).redis()).as("the second Redis has other data").isNotEqualTo("node2");
        assertThat(node(2).outrider("status", "--json").out()).contains("own_port");
        assertThat(node(1).redis()).as("as the warning says").contains("refused");
        assertThat(haproxies).allMatch(Process::isAlive);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void lintAcceptsEachExampleAndWarnsWhereRedisKeepsItsPort(int number) throws IOException {
        SeedNode node = node(number);
        assertThat(lint(node)
                        .lines()
                        .filter(line -> line.startsWith(PORT_IS_LEFT) && line.contains(node + ".bolabaden.org:6379")))
                .hasSize(number == 3 ? 0 : 1);

        node.host().put(RESOURCES.resolve("registry/good/services-seed-site.yaml"), "bolabaden/services.yaml");
        assertThat(lint(node)).doesNotContain(PORT_IS_LEFT, "catchall").contains("'haproxy: {socket: ");

        Files.delete(node.sidecar().directory().resolve("services.yaml"));
        Artefact.Ended imported = node.outrider(
                "import",
                RESOURCES.resolve("seed/haproxy.cfg").toString(),
                RESOURCES.resolve("seed/traefik.yaml").toString());
        assertThat(imported.out())
                .as(imported.err())
                .contains("port: 6379", "node2_ip:6379", "node3_ip:6379", "whoami.bolabaden.org:");
        node.sidecar().services(imported.out());
        lint(node);

        // Lint reads it, and fetches nothing.
        node.host().put(RESOURCES.resolve("registry/good/distribution-seed.yaml"), "bolabaden/distribution.yaml");
        lint(node);
    }

    @Test
    @Tag("long")
    void byHisReloadCommandAloneHaproxyFollowsAnEditADrainAndAFailover() throws IOException {
        SeedNode node = node(3);
        String registry = """
                tcp:
                  redis-main:
                    port: 6379
                    sentinel: {master: main, sentinels: [node3.bolabaden.org:26379]}
                    backends: [node1.bolabaden.org:6379, node2.bolabaden.org:6379]
                  notes: {port: 80, balance: roundrobin, backends: [%s]}
                """;
        for (SeedNode one : all) {
            one.startSite("notes", 8080);
        }
        startRedisWithASentinelOn(node);
        node.sidecar().services(registry.formatted("node1.bolabaden.org:8080")).launch();
        eventually(() -> assertThat(node.hasRenderedFiles()).isTrue());
        node.startHaproxy();
        eventually(() -> assertThat(node.redis()).isEqualTo("node1"));
        Process session = node.start("session", "redis-cli", "blpop", "jobs", "0");
        eventually(
                () -> assertThat(node(1).output("redis-cli", "info", "clients")).contains("blocked_clients:1"));

        node.sidecar().services(registry.formatted("node2.bolabaden.org:8080, node3.bolabaden.org:8080"));
        eventually(() -> assertThat(node.page("notes")).isEqualTo("notes on node3"));

        eventually(() -> assertThat(node.outrider("drain", "notes/node3.bolabaden.org:8080", "--force")
                        .exit())
                .isZero());
        eventually(() -> assertThat(node.page("notes")).isEqualTo("notes on node2"));
        assertThat(session.isAlive()).as("a session outlasts reloads").isTrue();

        nodes.network().linkDown("node1");
        eventually(() -> assertThat(node.redis()).isEqualTo("node2"));
        assertThat(node.output("redis-cli", "set", "key", "value")).isEqualTo("OK");
        await("the end of the session to the silent primary")
                .atMost(Sidecar.TIMEOUT)
                .until(() -> !session.isAlive());
    }

    @Test
    @Tag("long")
    void withoutASocketNoSessionStaysWithAPrimaryThatAnEditHasReplaced() throws IOException {
        SeedNode node = node(3);
        String registry = """
                tcp:
                  redis-main:
                    port: 6379
                    primary: %s.bolabaden.org
                    backends: [node1.bolabaden.org:6379, node2.bolabaden.org:6379]
                """;
        node(1).startRedis();
        node(2).startRedis();
        node.sidecar().services(registry.formatted("node1")).launch();
        eventually(() -> assertThat(node.hasRenderedFiles()).isTrue());
        node.startHaproxy();
        eventually(() -> assertThat(node.redis()).isEqualTo("node1"));
        node.start("session", "sh", "-c", "while :; do redis-cli blpop jobs 0; sleep 0.2; done");
        eventually(
                () -> assertThat(node(1).output("redis-cli", "info", "clients")).contains("blocked_clients:1"));

        node.sidecar().services(registry.formatted("node2"));

        eventually(
                () -> assertThat(node(2).output("redis-cli", "info", "clients")).contains("blocked_clients:1"));
        assertThat(node(1).output("redis-cli", "info", "clients")).contains("blocked_clients:0");
    }

    private void startRedisWithASentinelOn(SeedNode node) throws IOException {
        node(1).startRedis();
        node(2).startRedis();
        String primary = nodes.each("%2$s", " ").split(" ", 2)[0];
        eventually(() -> assertThat(node(2).output("redis-cli", "replicaof", primary, "6379"))
                .startsWith("OK"));
        eventually(() ->
                assertThat(node(1).output("redis-cli", "info", "replication")).contains("state=online"));
        Path file = Files.writeString(directory.resolve("sentinel.conf"), """
                protected-mode no
                sentinel monitor main %s 6379 1
                sentinel down-after-milliseconds main 3000
                """.formatted(primary));
        node.start("sentinel", "redis-server", file.toString(), "--sentinel");
    }

    @Test
    void withoutHisTemplatesTheSitesAreDownAndTheNamedCommandPrintsEach() throws IOException {
        SeedNode node = node(3);
        Path templates = node.sidecar().directory().resolve("templates");
        Map<String, String> builtins = Map.of("traefik-http.tmpl", "traefik-http", "tcp.tmpl", "haproxy-tcp");
        for (String file : builtins.keySet()) {
            Files.move(templates.resolve(file), templates.resolve(file + ".before"));
        }
        node.startSite("dozzle", 9999);
        node.sidecar().launch();

        eventually(() -> assertThat(node.outrider("status", "--json").out())
                .containsPattern("(?s)outrider template traefik-http.*?\"down\" ?: ?\\[[^]]*dozzle.bolabaden.org"));
        String missing = node.outrider("lint").err();
        for (Map.Entry<String, String> one : builtins.entrySet()) {
            assertThat(missing).containsPattern(one.getKey() + ":.*'outrider template " + one.getValue() + "'");
            assertThat(templates.resolve(one.getKey() + ".before"))
                    .hasBinaryContent(
                            node.outrider("template", one.getValue()).out().getBytes(UTF_8));
        }
        assertThat(node.outrider("template", "nginx").exit()).isEqualTo(2);
    }

    /** Returns the warnings. */
    private static String lint(SeedNode node) {
        Artefact.Ended lint = node.outrider("lint");
        assertThat(lint.exit()).as(lint.err()).isZero();
        assertThat(lint.err()).doesNotContain("is not on this machine");
        return lint.err();
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(Sidecar.TIMEOUT).untilAsserted(assertion);
    }
}
