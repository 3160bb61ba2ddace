package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.bolabaden.outrider.blackbox.NodesInNamespaces.address;
import static org.bolabaden.outrider.blackbox.NodesInNamespaces.name;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Three nodes that know of each other: docs/how-it-works.md. */
@Execution(ExecutionMode.CONCURRENT)
class FleetIT {
    private static final Duration SOON = Duration.ofSeconds(30);
    private static final int NODES = 3;

    @TempDir
    Path directory;

    private NodesInNamespaces nodes;

    @BeforeEach
    void threeNodes() throws IOException {
        nodes = new NodesInNamespaces(directory, NODES);
        Files.writeString(directory.resolve("token"), "s3cret\n");
        nodes.numbers().forEach(number -> {
            nodes.network().serve(name(number), 8080);
            sidecar(number)
                    .services(nodes.registry())
                    .write("watcher.yaml", watcher(number))
                    .start();
        });
        nodes.numbers().forEach(number -> {
            awaitPeers(number, NODES - 1);
            nodes.numbers().forEach(other -> sidecar(number).awaitStatus(address(other) + ":8080", "up"));
        });
    }

    @AfterEach
    void stop() {
        if (nodes != null) {
            nodes.close();
        }
    }

    private Sidecar sidecar(int number) {
        return nodes.sidecar(number);
    }

    private String watcher(int number) {
        return nodes.watcher(number, "token_file: " + directory.resolve("token") + ", ", "");
    }

    private JsonNode peer(int of, int node) {
        return StreamSupport.stream(sidecar(of).get("/api/v1/peers").json().spliterator(), false)
                .filter(peer -> peer.path("node").asText().equals(name(node)))
                .findFirst()
                .orElseThrow();
    }

    private void awaitPeers(int of, int up) {
        await().atMost(SOON)
                .until(
                        () -> sidecar(of).get("/api/v1/status").json().path("peers"),
                        found -> found.path("healthy").asInt() == up);
    }

    private boolean isDrained(int by, int node) {
        return sidecar(by)
                .backend(address(node) + ":8080")
                .path("state")
                .asText()
                .equals("drain");
    }

    private void awaitDrained(int node, boolean drained) {
        for (int by = 1; by <= NODES; by++) {
            int observer = by;
            if (sidecar(observer).isRunning()) {
                await().atMost(SOON).until(() -> isDrained(observer, node) == drained);
            }
        }
    }

    @Test
    void aDrainThatIsMadeOnOneNodeIsInForceOnAllAndEndsFromAnyOfThem() {
        nodes.run(1, "drain", "node2", "--reason", "kernel update");

        awaitDrained(2, true);
        JsonNode drain = sidecar(3).get("/api/v1/drains").json().get(0);
        assertThat(drain.path("target").asText()).isEqualTo("node2");
        assertThat(drain.path("by").asText()).isEqualTo("node1");
        assertThat(drain.path("reason").asText()).isEqualTo("kernel update");

        nodes.run(3, "undrain", "node2");

        awaitDrained(2, false);
        await().atMost(SOON).until(() -> sidecar(1).get("/api/v1/drains").json().isEmpty());
    }

    @Test
    void anotherRegistryAWrongTokenAndADeadPeerAreSeenAndChangeNothingThatServes() throws IOException {
        sidecar(2).services(nodes.registry() + "      - {host: 10.99.0.13, port: 9090, weight: 0}\n");
        await().atMost(SOON).until(() -> !peer(1, 2).path("in_step").asBoolean(true));
        assertThat(sidecar(1).get("/metrics", "text/plain").body())
                .contains("outrider_peer_registry_in_step{peer=\"node2\",} 0.0");

        Path other = Files.writeString(directory.resolve("other"), "wr0ng\n");
        sidecar(3)
                .write(
                        "watcher.yaml",
                        watcher(3).replace(directory.resolve("token").toString(), other.toString()));
        sidecar(2).close();

        awaitPeers(1, 0);
        assertThat(peer(1, 3).path("reason").asText()).contains("401").doesNotContain("s3cret");
        assertThat(sidecar(1).get("/api/v1/backends").json().findValuesAsText("state"))
                .hasSize(NODES)
                .containsOnly("ready");
        assertThat(sidecar(1).get("/metrics", "text/plain").body()).contains("outrider_peer_up{peer=\"node2\",} 0.0");
    }
}
