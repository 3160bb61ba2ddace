package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.core.ThrowingRunnable;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.core.health.probe.TestingHttpServer;
import org.bolabaden.outrider.released.Released;
import org.bolabaden.outrider.released.ReleasedProgram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills a release while it has scaled the weights of a followed HAProxy and holds two servers out. It records the
 * release's state and HAProxy's for {@link ReleasedFollowedIT}, and is run by hand, once for each release.
 */
class FollowedRecorder {
    private final Path record = Released.release(ReleasedProgram.COMMIT).resolve("followed");

    @Test
    void record(@TempDir Path directory) throws IOException {
        try (RecordedPool pool = new RecordedPool(directory)) {
            pool.sidecar.of(ReleasedProgram.command());
            pool.follow();
            FollowedFarm.awaitStatuses(pool.sidecar, "web", "up", "up", "up", "up", "up");

            pool.servers.get(2).now(TestingHttpServer.after(Duration.ofMillis(300), RecordedPool.HEALTHY));
            sendRequestsUntil(
                    pool,
                    () -> assertThat(pool.haproxy.server("web", "small").weight())
                            .isGreaterThan(1));
            pool.servers.get(3).now(TestingHttpServer.status(503, "broken"));
            pool.servers.get(4).close();
            FollowedFarm.awaitStatuses(pool.sidecar, "web", "up", "up", "up", "down", "down");
            sendRequestsUntil(
                    pool,
                    () -> assertThat(pool.inHaproxy())
                            .filteredOn(ServerState::serving)
                            .hasSize(3));
            pool.sidecar.kill();

            Files.delete(pool.state.resolve("api.sock"));
            Released.copyOf(pool.state, record.resolve("state"));
            Files.writeString(
                    record.resolve("servers-state"),
                    pool.haproxy.byHand("show servers state").strip() + "\n");
        }
    }

    private static void sendRequestsUntil(RecordedPool pool, ThrowingRunnable assertion) {
        await().atMost(Duration.ofMinutes(2)).untilAsserted(() -> {
            FollowedFarm.requests(pool.haproxy.port("in"));
            assertion.run();
        });
    }
}
