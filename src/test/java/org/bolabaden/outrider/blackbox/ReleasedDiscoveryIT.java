package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedSet;
import java.util.TreeSet;
import org.bolabaden.outrider.released.Released;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/**
 * A node is upgraded from 151b60d while neither its Traefik nor a peer answers. All that it knows is what that release
 * stored in discovered.json, and that has no proof that a peer would get the client's address.
 */
class ReleasedDiscoveryIT {
    private static final Path RECORDED = Released.release("151b60d").resolve("discovery");

    @TempDir
    static Path directory;

    private static Namespaces network;
    private static Sidecar sidecar;

    @BeforeAll
    static void takeOver() throws IOException {
        network = new Namespaces().host("node3", 13);
        network.address("node3", "10.8.0.3");
        Files.copy(
                RECORDED.resolve("discovered.json"),
                Files.createDirectory(directory.resolve("state")).resolve("discovered.json"));
        sidecar = new Sidecar(directory)
                .on(network, "node3")
                .services("""
                        version: 1
                        nodes:
                          node1.x.test: {address: 10.8.0.1}
                          node2.x.test: {address: 10.8.0.2}
                          node3.x.test: {address: 10.8.0.3}
                        """)
                .watcher("""
                        node: node3.x.test
                        discovery: {}
                        traefik: {https_entrypoint: websecure}
                        templates: [{input: "builtin:traefik-http", output: %s}]
                        """.formatted(directory.resolve("outrider.yaml")))
                .start();
    }

    @AfterAll
    static void stop() {
        if (sidecar != null) {
            sidecar.close();
        }
        if (network != null) {
            network.close();
        }
    }

    @Test
    void itsOwnRoutersStayAndThePeersNamesAreClosedAtTheirRanks() throws IOException {
        SortedSet<String> before = routing(RECORDED.resolve("outrider.yaml"));

        assertThat(before).contains("router site.x.test priority 18", "service site.x.test");
        await().atMost(Sidecar.TIMEOUT)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(routing(directory.resolve("outrider.yaml")))
                        .containsAll(before.stream()
                                .filter(line -> !line.matches(".* (site|new)\\.x\\.test.*"))
                                .toList())
                        .anyMatch(line -> line.matches("router :closed:site.x.test:\\w+ priority 18"))
                        .anyMatch(line -> line.startsWith("router :closed:new.x.test:")));
    }

    /**
     * What other files of Traefik's can name or must rank against. Routers for requests of other nodes are internal.
     */
    private static SortedSet<String> routing(Path file) throws IOException {
        Object yaml = new Load(LoadSettings.builder().build()).loadFromString(Files.readString(file));
        JsonNode http = new ObjectMapper().valueToTree(yaml).path("http");
        SortedSet<String> lines = new TreeSet<>();
        http.path("routers").properties().stream()
                .filter(router -> !router.getKey().matches(".*:(again|absent)"))
                .forEach(router -> {
                    for (String key : new String[] {"priority", "service", "entryPoints", "tls"}) {
                        lines.add("router %s %s %s"
                                .formatted(
                                        router.getKey(), key, router.getValue().path(key)));
                    }
                });
        http.path("services").fieldNames().forEachRemaining(name -> lines.add("service " + name));
        return lines;
    }

    @Test
    void theListOfWhatWasDiscoveredHasItsRoutes() {
        await().atMost(Sidecar.TIMEOUT)
                .untilAsserted(
                        () -> assertThat(sidecar.get("/api/v1/discovered").body())
                                .contains("site.x.test", "new.x.test", "dozzle.x.test", "\"fault\""));
    }
}
