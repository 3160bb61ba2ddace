package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Year;
import java.util.Comparator;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.released.Released;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** This build takes over the files and state of a released sidecar. */
@ParameterizedClass
@MethodSource(Released.EACH)
class ReleasedSidecarIT {
    @TempDir
    static Path directories;

    @Parameter
    Path release;

    private static Edge edge;
    private static Sidecar sidecar;
    private static JsonNode status;
    private static JsonNode redis;

    @BeforeParameterizedClassInvocation
    static void takeOver(Path release) throws IOException {
        Path directory = Files.createDirectory(directories.resolve(release.getFileName()));
        Path tcp = directory.resolve("haproxy.cfg");
        Path http = directory.resolve("http.cfg");
        Path state = Released.copyOf(release.resolve("state"), directory.resolve("state"));
        try (Stream<Path> files = Files.walk(state)) {
            for (Path generation :
                    files.filter(file -> file.endsWith("generation.json")).toList()) {
                Files.writeString(
                        generation,
                        Files.readString(generation).replace("/var/lib/outrider-release/etc", directory.toString()));
            }
        }
        // The recorded drains last for a year.
        Path drains = state.resolve("drains.json");
        Files.writeString(
                drains,
                Files.readString(drains)
                        .replaceAll(
                                "(\"until\" : \")[0-9]{4}", "$1" + Year.now().plusYears(1)));
        edge = new Edge(HaproxyVersion.V2_6, tcp, http);
        sidecar = new Sidecar(directory)
                .watcher("""
                        node: edge.test
                        haproxy: {socket: %s, master_socket: %s, http_bind: "127.0.0.1:%d"}
                        templates:
                          - {input: "builtin:haproxy-tcp", output: %s}
                          - {input: "builtin:haproxy-http", output: %s}
                        """.formatted(edge.socket(), edge.masterSocket(), Sidecar.freePort(), tcp, http))
                .services(Files.readString(release.resolve("config/services.yaml")))
                .start();
        edge.start();
        sidecar.awaitEvent("haproxy_up", any -> true);
        status = sidecar.get("/api/v1/status").json();
        redis = sidecar.get("/api/v1/services/redis-main").json();
        sidecar.services(
                Files.readString(release.resolve("config/services.yaml")).replace("new.test", "newer.test"));
        sidecar.awaitEvent("output_written", written -> written.has("duration_ms"));
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        sidecar.close();
        edge.close();
    }

    @Test
    void whatWasDecidedHoldsOn() throws IOException {
        assertThat(status.path("registry").path("version").asText()).isEqualTo(Released.registryVersion(release, 1));
        assertThat(status.path("drains"))
                .hasSize(2)
                .allSatisfy(drain -> assertThat(drain.path("reason").asText()).isEqualTo("kept for later"));
        assertThat(redis.at("/primary/backend").asText()).isEqualTo(Released.primary(release));
    }

    @Test
    void anEventHasTheFieldsThatItHad() throws IOException {
        for (String line : Files.readAllLines(release.resolve("events.jsonl"))) {
            JsonNode before = new ObjectMapper().readTree(line);
            sidecar.events().stream()
                    .filter(event -> event.path("event").equals(before.path("event")))
                    .max(Comparator.comparingInt(JsonNode::size))
                    .ifPresent(event -> assertThat(event.fieldNames())
                            .toIterable()
                            .as(line)
                            .containsAll(() -> before.fieldNames()));
        }
        assertThat(sidecar.events())
                .extracting(event -> event.path("event").asText())
                .contains("started", "haproxy_up");
    }
}
