package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.blackbox.FollowedFarm.soon;

import java.io.IOException;
import java.nio.file.Path;
import org.bolabaden.outrider.apply.haproxy.HaproxyProcess;
import org.bolabaden.outrider.apply.haproxy.HaproxyVersion;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnreadSocketIT {
    @Test
    void theReportOfATrialSaysWhenTheSocketCouldNotBeRead(@TempDir Path directory) throws IOException {
        try (HaproxyProcess haproxy =
                        HaproxyProcess.of(HaproxyVersion.V3_2).pools(1, 2).start();
                Sidecar sidecar =
                        new Sidecar(directory).watcher("").start("--haproxy", haproxy.socket(), "--observe")) {
            sidecar.awaitEvent("haproxy_up", _ -> true);
            haproxy.kill();
            soon(() -> assertThat(sidecar.get("/api/v1/observations").json().path("unread"))
                    .hasSize(1));
            haproxy.restart();
            soon(() -> assertThat(sidecar.get("/api/v1/observations")
                            .json()
                            .at("/unread/0/state")
                            .asText())
                    .isEqualTo("ended"));

            assertThat(Artefact.runIn(directory, "observed").out())
                    .startsWith("Outrider could not read HAProxy's socket for ");
        }
    }
}
