package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.bolabaden.outrider.core.haproxy.HaproxyProcess;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.core.health.probe.TestingHttpServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A HAProxy with more servers than Outrider follows is refused, and runs as it would alone. */
class FollowingLimitIT {
    private static final String SPARE = "backend spare\n server-template slot 10000 127.0.0.1:1\n";
    private static final String REFUSAL = "10,002";

    @TempDir
    Path directory;

    private Sidecar sidecar() {
        Sidecar sidecar = new Sidecar(directory.resolve("none"));
        return sidecar.environment("OUTRIDER_API_LISTEN", "127.0.0.1:" + sidecar.port())
                .environment("OUTRIDER_STATE_DIR", directory.resolve("state").toString());
    }

    @Test
    void theStartIsRefusedInOneLine() {
        try (HaproxyProcess haproxy =
                        HaproxyProcess.of(HaproxyVersion.V2_6).pools(2, 5_001).start();
                Sidecar sidecar = sidecar()) {
            sidecar.launch("--haproxy", haproxy.socket());

            assertThat(sidecar.ended()).isEqualTo(2);
            FollowedFarm.soon(() ->
                    assertThat(sidecar.errors()).singleElement().asString().contains(REFUSAL));
        }
    }

    @Test
    @Tag("long")
    void aReloadPastTheLimitGetsItsServersBackUntilItShrinks() throws Exception {
        Path saved = Files.writeString(directory.resolve("saved"), "1\n");
        int port = Sidecar.freePort();
        // Without a check, only Outrider takes the dead server out, and the state file carries that into the next
        // worker.
        String pool = """
                global
                  server-state-file %s
                frontend in
                  mode http
                  bind 127.0.0.1:%d
                  default_backend web
                backend web
                  mode http
                  balance roundrobin
                  load-server-state-from-file global
                  server living 127.0.0.1:%d
                  server dead 127.0.0.2:%3$d
                """.formatted(saved, Sidecar.freePort(), port);
        try (TestingHttpServer _ = TestingHttpServer.on("127.0.0.1", port, RecordedPool.HEALTHY);
                HaproxyProcess haproxy = HaproxyProcess.of(HaproxyVersion.V2_6)
                        .masterWorker()
                        .section(pool, List.of())
                        .start();
                Sidecar sidecar = sidecar()) {
            try (TestingHttpServer _ = TestingHttpServer.on("127.0.0.2", port, RecordedPool.HEALTHY)) {
                sidecar.start("--haproxy", haproxy.socket());
                FollowedFarm.awaitStatuses(sidecar, "web", "up", "up");
            }
            awaitServing(haproxy, false);

            Files.writeString(saved, haproxy.byHand("show servers state") + "\n");
            haproxy.configure(pool + SPARE);
            haproxy.reload();

            FollowedFarm.soon(
                    () -> assertThat(FollowedFarm.type(sidecar, "status").out().replaceAll("\\s+", " "))
                            .contains("HAProxy is too large for Outrider to follow", REFUSAL));
            awaitServing(haproxy, true);

            Files.writeString(saved, "1\n");
            haproxy.configure(pool);
            haproxy.reload();

            awaitServing(haproxy, false);
            FollowedFarm.soon(
                    () -> assertThat(sidecar.get("/api/v1/status").body()).doesNotContain(REFUSAL));
        }
    }

    private static void awaitServing(HaproxyProcess haproxy, boolean serving) {
        await().atMost(Sidecar.TIMEOUT)
                .ignoreExceptions()
                .until(() -> haproxy.server("web", "dead").serving() == serving);
    }
}
