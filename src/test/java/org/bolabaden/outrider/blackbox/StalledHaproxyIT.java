package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import org.bolabaden.outrider.apply.haproxy.HaproxyProcess;
import org.bolabaden.outrider.apply.haproxy.HaproxyVersion;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** HAProxy 3.2.26 crashes when its clients hang up on a long table, and a dry run must not be such a client. */
class StalledHaproxyIT {
    private static final int SERVERS = 600;

    @Test
    void haproxySurvivesStallsBesideADryRunThatIsKilledInTheLast(@TempDir Path directory) throws Exception {
        try (HaproxyProcess haproxy =
                        HaproxyProcess.of(HaproxyVersion.V3_2).pools(1, SERVERS).start();
                Sidecar sidecar = new Sidecar(directory.resolve("none"))) {
            sidecar.environment("OUTRIDER_API_LISTEN", "127.0.0.1:" + sidecar.port())
                    .environment(
                            "OUTRIDER_STATE_DIR", directory.resolve("state").toString())
                    .start("--haproxy", haproxy.socket(), "--observe");

            for (int stall = 1; stall <= 3; stall++) {
                awaitEvents(sidecar, "haproxy_up", stall);
                haproxy.stall();
                awaitEvents(sidecar, "haproxy_down", stall);
                if (stall == 3) {
                    sidecar.kill();
                }
                haproxy.resume();
            }

            assertThat(haproxy.read().servers()).hasSize(SERVERS);
        }
    }

    private static void awaitEvents(Sidecar sidecar, String name, int count) {
        await().atMost(Sidecar.TIMEOUT)
                .until(() -> sidecar.events().stream()
                                .filter(event -> event.path("event").asText().equals(name))
                                .count()
                        >= count);
    }
}
