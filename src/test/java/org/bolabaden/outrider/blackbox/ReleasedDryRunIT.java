package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.bolabaden.outrider.core.haproxy.HaproxyProcess;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.released.Released;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * This build goes on with the dry run of a release that was killed, and reports every observation as that release did.
 */
class ReleasedDryRunIT {
    // These are sentences for people, which a later release may word better.
    private static final Set<String> REWORDED = Set.of("title", "summary");

    static List<Path> releases() {
        return Released.releasesWith("dry-run");
    }

    @ParameterizedTest
    @MethodSource("releases")
    void theReportHasEveryFieldOfEveryObservation(Path release, @TempDir Path directory) throws IOException {
        JsonNode recorded = Released.json(release.resolve("dry-run/observed.json"));
        // A backend's actions are not stored: they are those of the HAProxy that runs now.
        recorded.path("backends").forEach(backend -> ((ObjectNode) backend).remove("actions"));
        Path state = Released.copyOf(release.resolve("dry-run/state"), directory.resolve("state"));
        try (HaproxyProcess haproxy =
                        HaproxyProcess.of(HaproxyVersion.V2_6).backend("plain").start();
                Sidecar sidecar = new Sidecar(directory.resolve("none"))) {
            sidecar.environment("OUTRIDER_API_LISTEN", "127.0.0.1:" + sidecar.port())
                    .environment("OUTRIDER_STATE_DIR", state.toString())
                    .start("--haproxy", haproxy.socket(), "--observe");

            assertThat(values("", DryRunRecorder.report(sidecar))).containsAllEntriesOf(values("", recorded));
            Artefact.Ended printed = FollowedFarm.type(sidecar, "observed", "--since", "2000-01-01T00:00:00Z");
            assertThat(printed.out()).contains(recorded.findValuesAsText("server"));
            assertThat(sidecar.events().toString()).doesNotContain("state_unreadable");
        }
    }

    @Test
    void aDrainOfADryRunDoesNotComeIntoForceAfterIt(@TempDir Path directory) {
        try (HaproxyProcess haproxy = HaproxyProcess.of(HaproxyVersion.V2_6)
                        .backend("plain", "server one 127.0.0.1:1")
                        .start();
                Sidecar sidecar = new Sidecar(directory.resolve("none"))) {
            sidecar.environment("OUTRIDER_API_LISTEN", "127.0.0.1:" + sidecar.port())
                    .environment(
                            "OUTRIDER_STATE_DIR", directory.resolve("state").toString())
                    .start("--haproxy", haproxy.socket(), "--observe");
            await().atMost(Sidecar.TIMEOUT)
                    .until(() -> FollowedFarm.type(sidecar, "drain", "plain/one", "--force")
                                    .exit()
                            == 0);
            sidecar.stop();

            assertThat(sidecar.start("--haproxy", haproxy.socket())
                            .get("/api/v1/drains")
                            .body())
                    .isEqualTo("[]");
        }
    }

    /**
     * Returns each value by its path. An observation is known by its server and time, since two may have begun
     * together.
     */
    private static Map<String, String> values(String path, JsonNode json) {
        Map<String, String> values = new TreeMap<>();
        if (json.isValueNode()) {
            values.put(path, REWORDED.contains(path.substring(path.lastIndexOf('.') + 1)) ? "text" : json.asText());
        } else if (json.isArray()) {
            json.forEach(entry -> values.putAll(values(
                    path + "[" + entry.path("backend") + entry.path("server") + entry.path("began") + "]", entry)));
        } else {
            json.properties().forEach(field -> values.putAll(values(path + "." + field.getKey(), field.getValue())));
        }
        return values;
    }
}
