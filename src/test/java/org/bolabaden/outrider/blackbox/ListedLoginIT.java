package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.bolabaden.outrider.features.fleet.traefik.TraefikProcess;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A site has a login by label on node2, and services.yaml lists its port. No Traefik has an API. */
@GuardsOrWrites
class ListedLoginIT {
    private static final String LABELS = """
            {"http": {
              "routers": {"logs": {"rule": "Host(`logs.example.org`)", "priority": 1, "service": "logs", "middlewares": ["login"]}},
              "middlewares": {"login": {"basicAuth": {"users": ["me:{SHA}W6ph5Mm5Pz8GgiULbPgzG37mj9g="]}}},
              "services": {"logs": {"loadBalancer": {"servers": [{"url": "http://127.0.0.1:9999"}]}}}}}
            """;

    @TempDir
    Path directory;

    private NodesInNamespaces nodes;

    @AfterEach
    void stop() {
        if (nodes != null) {
            nodes.close();
        }
    }

    @Test
    void noNameAndNoNodeLeadsRoundTheLogin() throws IOException {
        nodes = new NodesInNamespaces(directory, 2);
        SeedNode other = node(1);
        SeedNode owner = node(2);
        owner.startSite("logs", 9999);
        owner.startSite("shop", 8000);
        eventually(() -> {
            label(owner, LABELS);
            assertThat(get(owner, "logs.example.org")).endsWith("401");
        });

        other.sidecar().launch();
        eventually(() -> assertThat(get(other, "unknown.example.org")).endsWith("418"));
        eventually(() -> assertThat(other.outrider("status").out()).contains("logs.example.org", "node2"));
        // Traefik answers 502 until it has checked the placeholder of a service without servers.
        assertThat(get(other, "logs.example.org"))
                .as("before its node has answered")
                .matches("(?s).* 50[23]");
        assertThat(get(other, "both.example.org"))
                .as("beside a backend that is dead")
                .doesNotContain("node2");

        owner.sidecar().launch();

        for (SeedNode node : List.of(owner, other)) {
            eventually(() -> assertThat(get(node, "shop.example.org")).isEqualTo("shop on node2 200"));
        }
        assertThat(get(owner, "logs.example.org")).endsWith("401");
        assertThat(get(owner, "logs.example.org", "-u", "me:password")).isEqualTo("logs on node2 200");
        assertThat(get(owner, "logs.node2.example.org")).endsWith("418");
        eventually(() -> assertThat(get(other, "logs.example.org")).endsWith("418"));
        assertThat(other.outrider("status").out()).contains("logs.example.org", "node2");

        label(owner, "{\"http\": {\"middlewares\": {\"zip\": {\"compress\": {}}}}}");
        eventually(() -> assertThat(get(owner, "logs.example.org"))
                .as("without the label")
                .endsWith("418"));
    }

    private SeedNode node(int number) throws IOException {
        SeedNode node =
                new SeedNode(nodes, number, "0.0.0.0:" + nodes.sidecar(number).port());
        Files.delete(node.host().etc("traefik/dynamic/his.yaml"));
        Path token = Files.writeString(nodes.home(number).resolve("token"), "0123456789abcdef".repeat(3));
        Files.setPosixFilePermissions(token, PosixFilePermissions.fromString("rw-------"));
        node.sidecar()
                .write(
                        "watcher.yaml",
                        nodes.watcher(
                                number,
                                "token_file: " + token + ", ",
                                "templates: [{input: 'builtin:traefik-http', output: /etc/traefik/dynamic/outrider.yaml}]"))
                .services("""
                        nodes: {%s}
                        http:
                          logs.example.org: {backends: ["node2:9999"]}
                          both.example.org: {backends: ["node1:9998", "node2:9999"]}
                          shop.example.org: {backends: ["node2:8000"]}
                        """.formatted(nodes.each("%1$s: {address: %2$s}", ", ")));
        node.start(
                "traefik",
                TraefikProcess.program().toString(),
                "--entrypoints.web.address=:80",
                "--providers.file.directory=/etc/traefik/dynamic",
                "--providers.rest.insecure=true",
                "--providers.providersthrottleduration=10ms",
                "--global.checknewversion=false");
        return node;
    }

    private static void label(SeedNode node, String labels) throws IOException {
        node.output("curl", "-s", "-m", "5", "-X", "PUT", "-d", labels, "http://127.0.0.1:8080/api/providers/rest");
    }

    private static String get(SeedNode node, String host, String... options) throws IOException {
        return node.output(Stream.concat(
                        Stream.of(
                                "curl",
                                "-s",
                                "-m",
                                "5",
                                "-w",
                                " %{http_code}",
                                "-H",
                                "Host: " + host,
                                "http://127.0.0.1/"),
                        Stream.of(options))
                .toArray(String[]::new));
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(Sidecar.TIMEOUT).untilAsserted(assertion);
    }
}
