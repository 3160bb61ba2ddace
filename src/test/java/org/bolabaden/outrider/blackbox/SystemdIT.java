package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import org.bolabaden.outrider.support.systemd.NotifySocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The sidecar as a service of Type=notify, and as a container that looks at its own health. */
@Timeout(600)
class SystemdIT {
    @TempDir
    Path directory;

    private Sidecar sidecar(int up, int down) {
        return new Sidecar(directory).watcher("node: one\n").services("""
                version: 1
                http:
                  site.example.org:
                    check: {path: /_healthz}
                    backends:
                      - {host: 127.0.0.1, port: %d}
                      - {host: 127.0.0.1, port: %d}
                """.formatted(up, down));
    }

    @Test
    void systemdHearsThatItChecksThatItLivesAndThatItStops() {
        try (Nginx nginx = new Nginx("one", directory).start();
                NotifySocket systemd = new NotifySocket(directory);
                Sidecar sidecar = sidecar(nginx.port(), Sidecar.freePort())) {
            systemd.environment().forEach(sidecar::environment);
            sidecar.environment("WATCHDOG_USEC", "1000000").start();

            systemd.awaitMessage("READY=1|STATUS=1 of 2 backends up"::equals);
            await().atMost(Sidecar.TIMEOUT).until(() -> systemd.count("WATCHDOG=1") >= 3);
            nginx.kill();
            systemd.awaitMessage("WATCHDOG=1|STATUS=0 of 2 backends up"::equals);

            assertThat(sidecar.stop()).isZero();
            systemd.awaitMessage(message -> message.startsWith("STOPPING=1"));
        }
    }

    @Test
    void itIsLiveWhateverItFindsAndNotWhenNobodyAnswers() {
        try (Sidecar sidecar = sidecar(Sidecar.freePort(), Sidecar.freePort()).start()) {
            sidecar.awaitEvent("backend_down", event -> true);

            assertThat(Artefact.runIn(directory, "status").exit()).isEqualTo(1);
            assertThat(Artefact.runIn(directory, "status", "--live").exit()).isZero();

            sidecar.kill();
            Artefact.Ended gone = Artefact.runIn(directory, "status", "--live");
            assertThat(gone.exit()).isEqualTo(1);
            assertThat(gone.err()).contains("127.0.0.1:" + sidecar.port());
        }
    }
}
