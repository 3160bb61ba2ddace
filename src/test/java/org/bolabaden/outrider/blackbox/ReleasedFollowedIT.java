package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.released.Released;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * This build takes over a followed HAProxy from a release that was killed in an incident. All servers have recovered
 * since.
 */
class ReleasedFollowedIT {
    static List<Path> releases() {
        return Released.releasesWith("followed");
    }

    @ParameterizedTest
    @MethodSource("releases")
    void allServersReturnWithTheWeightsOfTheFile(Path release, @TempDir Path directory) throws IOException {
        try (RecordedPool pool = new RecordedPool(directory)) {
            restore(release.resolve("followed"), pool);
            assertThat(pool.inHaproxy())
                    .anyMatch(server -> server.weight() > server.initialWeight())
                    .anyMatch(ServerState::markedDown);

            pool.follow();

            FollowedFarm.soon(() -> assertThat(pool.inHaproxy())
                    .allMatch(ServerState::serving)
                    .allMatch(server -> server.weight() == server.initialWeight()));
            FollowedFarm.awaitVerdict(pool.sidecar, "All is well");
            assertThat(pool.sidecar.events().toString()).doesNotContain("state_unreadable");
        }
    }

    /** The stored changes name the servers' port, which is another one in each run. */
    private static void restore(Path record, RecordedPool pool) throws IOException {
        List<ServerState> recorded = ServerState.parse(Files.readString(record.resolve("servers-state")));
        for (ServerState server : recorded) {
            String set = "set server " + server.ref();
            pool.haproxy.byHand(set + " weight " + server.weight());
            pool.haproxy.byHand(set + " state " + server.admin().word());
            pool.haproxy.byHand(set + " health " + (server.operational() == 0 ? "down" : "up"));
        }
        Path changes = Released.copyOf(record.resolve("state"), pool.state).resolve("haproxy-changes.json");
        Files.writeString(
                changes,
                Files.readString(changes).replace(":" + recorded.getFirst().port(), ":" + pool.port));
    }
}
