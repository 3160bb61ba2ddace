package org.bolabaden.outrider.features.fleet.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bolabaden.outrider.blackbox.Sidecar;
import org.bolabaden.outrider.endtoend.rig.StandInDocker;
import org.bolabaden.outrider.support.http.PlainHttpServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Containers with labels of Outrider's own, on one of two nodes without Traefik. */
class ContainersIT {
    @TempDir
    Path directory;

    private static Sidecar node(Path directory, String name, Sidecar[] peer, String more) throws IOException {
        Files.createDirectories(directory);
        Sidecar node = new Sidecar(directory);
        return node.services("version: 1\nnodes: {node1: {address: 127.0.0.1}, node2: {address: 127.0.0.2}}\n")
                .watcher("""
                        node: %s
                        peers: {interval: 500ms, list: [%s]}
                        discovery: {%s}
                        templates: [{input: "builtin:haproxy-tcp", output: %s}]
                        """.formatted(
                        name,
                        peer.length == 0 ? "" : "{node: node1, url: \"http://127.0.0.1:%d\"}".formatted(peer[0].port()),
                        more,
                        directory.resolve("haproxy.cfg")));
    }

    @Test
    void aPortOfAContainerIsBoundOnEveryNodeAndOneThatIsTakenHoldsNothingUp() throws IOException {
        PlainHttpServer application = new PlainHttpServer(exchange -> PlainHttpServer.respond(exchange, 404, ""));
        int published = application.port();
        int clients = Sidecar.freePort();
        try (StandInDocker docker = new StandInDocker(directory);
                Sidecar one = node(
                        directory.resolve("1"), "node1", new Sidecar[0], "docker: \"unix://" + docker.socket() + "\"");
                Sidecar two = node(directory.resolve("2"), "node2", new Sidecar[] {one}, "docker: /no-docker.sock")) {
            docker.runs("""
                    [{"Names": ["/web"], "Labels": {"outrider.tcp": "%d:80"}, "Ports": [{"PrivatePort": 80, "PublicPort": %d}]},
                     {"Names": ["/app-_cache-1"], "Labels": {"outrider.tcp": "6380:80", "com.docker.compose.service": "_cache"},
                      "Ports": [{"PrivatePort": 80, "PublicPort": 9}]},
                     {"Names": ["/bad"], "Labels": {"outrider.tcp": "%d:80"}, "Ports": [{"PrivatePort": 80, "PublicPort": 9}]}]
                    """.formatted(clients, published, one.port()));
            one.start();
            two.start();

            for (Sidecar node : new Sidecar[] {one, two}) {
                node.awaitStatus("node1:" + published, "up");
                await().atMost(Sidecar.TIMEOUT)
                        .until(() -> Files.exists(node.directory().resolve("haproxy.cfg"))
                                && Files.readString(node.directory().resolve("haproxy.cfg"))
                                        .contains(":" + clients));
                assertThat(node.events())
                        .noneMatch(event -> event.path("event").asText().matches("traefik.*|output_rejected"));
            }
            await().atMost(Sidecar.TIMEOUT)
                    .untilAsserted(() -> assertThat(two.get("/api/v1/overview").body())
                            .contains(
                                    "_cache has a label that Outrider cannot use",
                                    "outrider.tcp=6380:80 of _cache on node1"));
            assertThat(one.get("/api/v1/discovered").body()).contains("another program listens there", "_cache");
        } finally {
            application.close();
        }
    }
}
