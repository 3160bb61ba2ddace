package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.blackbox.Sidecar;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The installer's gate stands before VictoriaLogs, which like Loki has no login and takes Loki's push protocol. */
@Timeout(300)
class LongLokiGate {
    private static final String PUSH = "/loki/api/v1/push";

    private final String gate = "127.0.0.2:" + Sidecar.freePort();
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @Test
    void onlyAPushWithAnotherNodesTokenPassesAndOnlyTheNodeItselfReads(@TempDir Path directory) throws Exception {
        Bootstrapped loki = node(directory.resolve("loki"), "node1", "127.0.0.2");
        Bootstrapped shipper = node(directory.resolve("shipper"), "node2", "127.0.0.3");
        String token =
                Deployment.text(shipper.etc().resolve("alloy/logs_token")).strip();
        String forReading =
                Deployment.text(shipper.etc().resolve("secrets/status_token")).strip();

        try (VictoriaLogs receiver = new VictoriaLogs(directory)) {
            Process haproxy = startGate(loki, URI.create(receiver.awaitUrl()));
            try {
                await().atMost(Sidecar.TIMEOUT).ignoreExceptions().until(() -> send("GET", "/", "") > 0);

                for (String wrong : List.of("", "wrong", forReading)) {
                    assertThat(send("POST", PUSH, wrong)).isEqualTo(401);
                }
                for (String query :
                        List.of("/loki/api/v1/query_range", "/select/logsql/query?query=*", PUSH + "/../labels")) {
                    assertThat(send("GET", query, "")).isEqualTo(401);
                    assertThat(send("GET", query, token)).isEqualTo(403);
                    assertThat(send("POST", query, token)).isEqualTo(403);
                }
                assertThat(send("POST", PUSH, token)).isEqualTo(204);

                await().atMost(Sidecar.TIMEOUT)
                        .untilAsserted(() -> assertThat(receiver.find("{job=\"outrider\"}"))
                                .map(VictoriaLogs.Entry::line)
                                .containsExactly("sent with " + token));
            } finally {
                haproxy.destroyForcibly().waitFor();
            }
        }
    }

    private static Bootstrapped node(Path root, String name, String address) {
        return Bootstrapped.in(
                root,
                Map.of(
                        "NODE",
                        name,
                        "NODE_ADDRESS",
                        address,
                        "NODES",
                        "node1=127.0.0.2 node2=127.0.0.3",
                        "PROFILES",
                        "edge observability",
                        "PEERS_TOKEN",
                        "the-token-of-both-nodes",
                        "LOKI_URL",
                        "http://127.0.0.2:3100" + PUSH));
    }

    /** The receiver has Loki's paths below a prefix. */
    private Process startGate(Bootstrapped node, URI receiver) throws IOException {
        Path file = node.etc().resolve("loki/haproxy.cfg");
        node.edit(
                file,
                "127.0.0.2:3100",
                gate,
                "127.0.0.1:3100",
                receiver.getAuthority() + "\n  http-request replace-path ^(/loki/.*) " + receiver.getPath() + "\\1");
        return new ProcessBuilder("/usr/sbin/haproxy", "-db", "-f", file.toString())
                .redirectErrorStream(true)
                .redirectOutput(file.resolveSibling("haproxy.log").toFile())
                .start();
    }

    /** The line has the form that Telegraf gives it, which {@link VictoriaLogs} expects. */
    private int send(String method, String path, String token) throws IOException, InterruptedException {
        String body = """
                {"streams": [{"stream": {"job": "outrider"}, "values": [["%d000000", "line=\\"sent with %s\\" "]]}]}
                """.formatted(System.currentTimeMillis(), token);
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://" + gate + path))
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body));
        if (!token.isEmpty()) {
            request.header("Authorization", "Bearer " + token);
        }
        return client.send(request.build(), HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }
}
