package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.bolabaden.outrider.released.Released;
import org.bolabaden.outrider.released.ReleasedProgram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills a release's dry run that has seen an outage and a blip, while it watches a slow server. It records the state,
 * and the report that the release makes of it, for {@link ReleasedDryRunIT}. It is run by hand, once for each release.
 */
@Timeout(600)
class DryRunRecorder {
    private final Path record = Released.release(ReleasedProgram.COMMIT).resolve("dry-run");

    @Test
    void record(@TempDir Path directory) throws IOException {
        Path state = directory.resolve("state");
        try (WitnessedFarm farm = new WitnessedFarm();
                Sidecar sidecar = new Sidecar(directory.resolve("none"))) {
            sidecar.of(ReleasedProgram.command())
                    .environment("OUTRIDER_API_LISTEN", "127.0.0.1:" + sidecar.port())
                    .environment("OUTRIDER_STATE_DIR", state.toString())
                    .start("--haproxy", farm.haproxy.socket(), "--observe");
            causeFaults(farm, sidecar, state);
            sidecar.kill();
            Files.delete(state.resolve("api.sock"));
            Released.copyOf(state, Files.createDirectories(record).resolve("state"));

            farm.delays.clear();
            sidecar.start("--haproxy", farm.haproxy.socket(), "--observe");
            Files.writeString(record.resolve("observed.json"), report(sidecar).toPrettyString() + "\n");
        }
    }

    private static void causeFaults(WitnessedFarm farm, Sidecar sidecar, Path state) throws IOException {
        awaitAllUp(sidecar);
        farm.kill("one");
        FollowedFarm.soon(() -> assertThat(farm.loggedDown).hasSize(2));
        farm.start("one");
        awaitAllUp(sidecar);
        farm.kill("three");
        FollowedFarm.awaitStatuses(sidecar, "plain", "up", "up", "down");
        farm.start("three");
        FollowedFarm.soon(
                () -> assertThat(report(sidecar).at("/unconfirmed/entries")).isNotEmpty());
        awaitAllUp(sidecar);
        farm.delays.put("two", 300);
        await().atMost(Duration.ofMinutes(3))
                .untilAsserted(() -> assertThat(state.resolve("history/observing.json"))
                        .content()
                        .contains("\"slow\""));
    }

    private static void awaitAllUp(Sidecar sidecar) {
        FollowedFarm.awaitStatuses(sidecar, "plain", "up", "up", "up");
        FollowedFarm.awaitStatuses(sidecar, "retrying", "up", "up", "up");
    }

    static JsonNode report(Sidecar sidecar) {
        return sidecar.get("/api/v1/observations?since=2000-01-01T00:00:00Z").json();
    }
}
