package org.bolabaden.outrider.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bolabaden.outrider.blackbox.Artefact;
import org.bolabaden.outrider.blackbox.SeedHost;
import org.bolabaden.outrider.deployment.Deployment;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;

/** The first user's files. Every line that differs from his document is in this class, with its reason. */
final class SeedSetUp implements SetUp {
    private static final String DOZZLE = "      - host: node%d.bolabaden.org\n        port: 9999\n";
    private static final String REDIS = "  redis-main:\n";
    private static final String SENTINEL = """
                # His placeholder "Redis failover story".
                sentinel:
                  master: redis-main
                  sentinels: [node1.bolabaden.org:26379, node2.bolabaden.org:26379, node3.bolabaden.org:26379]
            """;
    private static final String NODES = """
            # The nodes share their certificate and their drains, so they must know each other.
            nodes: {node1.bolabaden.org: {}, node2.bolabaden.org: {}, node3.bolabaden.org: {}}
            """;
    private static final String WATCHER = """
              # Each story is another death of the same backends within minutes, which would count as flapping.
              flap: off
            # His checklist allows errors until the third failed check. The stories allow none.
            traefik: {passive_checks: true}
            public: true
            # His placeholder "DNS creds and ACME DNS-01 details".
            peers: {token_file: %s}
            certificates: {email: admin@bolabaden.org, directory: "https://%s:14000/dir", ca_file: %s}
            dns:
              provider: rfc2136
              server: "%2$s:53"
              zone: bolabaden.org
              key_file: %4$s
              names: ["*.bolabaden.org", bolabaden.org]
              address: %5$s
            """;

    private final List<SeedsNode> nodes = new ArrayList<>();

    @Override
    public String name() {
        return "seed";
    }

    @Override
    public List<Node> install(Fleet fleet, String repository, PublicDns dns, PebbleCa ca) throws IOException {
        Path token = fleet.directory().resolve("peers_token");
        for (FleetNode host : fleet.nodes()) {
            SeedsNode node = new SeedsNode(host, fleet.nodes(), Artefact.command());
            nodes.add(node);
            Files.writeString(node.etc("bolabaden/services.yaml"), registry(3));
            Files.writeString(
                    node.etc("bolabaden/watcher.yaml"),
                    his("watcher")
                            + WATCHER.formatted(token, PublicDns.ADDRESS, ca.roots(), dns.key(), node.address()));
            // The interval only shortens the stories.
            Files.writeString(
                    node.etc("bolabaden/distribution.yaml"),
                    replaced(his("distribution"), "git@github.com:me/bolabaden-infra.git", repository)
                            + "interval: 1s\n");
        }
        return List.copyOf(nodes);
    }

    @Override
    public void start(Fleet fleet) {
        start(nodes);
    }

    static void start(List<SeedsNode> nodes) {
        for (SeedsNode node : nodes) {
            node.stack().stream()
                    .filter(what -> !what.equals("haproxy"))
                    .forEach(what -> node.program(what).start());
            node.sidecar().start();
        }
        // The stand-in for systemctl loses a reload while HAProxy starts, so the file must have the primary by then.
        for (SeedsNode node : nodes) {
            await().atMost(TestCluster.TIMEOUT)
                    .untilAsserted(() -> assertThat(node.etc("haproxy/haproxy.d/bolabaden.cfg"))
                            .as(node.sidecar().log())
                            .content()
                            .containsPattern("(?m)^  server node1(?!.* disabled)"));
            node.program("haproxy").start();
        }
    }

    @Override
    public String registry(int... dozzle) {
        String moved = replaced(
                his("services"),
                DOZZLE.formatted(3),
                IntStream.of(dozzle).mapToObj(DOZZLE::formatted).collect(Collectors.joining()));
        // A Redis at 6379 keeps that port from its node's HAProxy, whose clients then follow no failover.
        String behindHaproxy = replaced(moved, "        port: 6379", "        port: " + Node.REDIS);
        return replaced(behindHaproxy, REDIS, REDIS + SENTINEL) + NODES;
    }

    private static String his(String file) {
        return Deployment.text(SeedHost.RESOURCES.resolve("registry/good/" + file + "-seed.yaml"));
    }

    private static String replaced(String text, String part, String by) {
        assertThat(text).contains(part);
        return text.replace(part, by);
    }

    @Override
    public String redisPassword() {
        return "";
    }

    /** His catch-all redirects it. */
    @Override
    public int statusOfWww() {
        return 302;
    }
}
