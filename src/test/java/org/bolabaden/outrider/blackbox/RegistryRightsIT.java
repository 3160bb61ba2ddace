package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that gives the registry no rights: what is pushed to it neither runs, reads nor publishes anything there. */
class RegistryRightsIT {
    @TempDir
    Path directory;

    private Nginx alone;
    private Nginx everywhere;
    private Sidecar sidecar;

    @AfterEach
    void stopAll() {
        sidecar.close();
        for (Nginx nginx : new Nginx[] {alone, everywhere}) {
            if (nginx != null) {
                nginx.close();
            }
        }
    }

    @Test
    void aPushedCommandIsNotRunAndTheLastGoodRegistryGoesOn() {
        Path trace = directory.resolve("trace");
        String good = "version: 1\nhttp: {a.test: {backends: ['b.test:80']}}\n";
        sidecar = new Sidecar(directory)
                .watcher("node: here\nregistry_may: nothing\n")
                .services(good)
                .start();

        sidecar.services(good + "tcp: {a: {port: 1, check: {type: exec, command: [touch, " + trace
                + "]}, backends: ['b.test:1']}}\n");

        sidecar.awaitEvent(
                "registry_rejected",
                event -> event.path("reason").asText().contains("services.yaml:3:49: tcp.a.check.command"));
        assertThat(sidecar.get("/api/v1/status")
                        .json()
                        .path("registry")
                        .path("error")
                        .asText())
                .contains("run_commands");
        assertThat(sidecar.get("/api/v1/backends").json()).hasSize(1);
        assertThat(trace).doesNotExist();

        sidecar.services(good + "tcp: {a: {port: 1, backends: ['b.test:1']}}\n");
        await().atMost(Sidecar.TIMEOUT)
                .until(() -> sidecar.get("/api/v1/backends").json().size() == 2);
    }

    /** Takes root, for a hosts file of its own. */
    @Test
    void aNameThatLeadsToLoopbackPublishesNothingThatListensThereAlone() throws IOException {
        alone = new Nginx("alone", directory).start();
        everywhere = new Nginx("everywhere", directory, "0.0.0.0", Sidecar.freePort()).start();
        Files.writeString(directory.resolve("hosts"), "127.0.0.1 localhost here sly masked\n");
        Path traefik = directory.resolve("traefik.yaml");
        sidecar = new Sidecar(directory)
                .watcher("node: here\nregistry_may: nothing\ntemplates: [{input: 'builtin:traefik-http', output: "
                        + traefik + "}]\n")
                .services("""
                        version: 1
                        nodes: {masked: {address: 10.255.255.1}}
                        http:
                          past.test: {check: {type: tcp, address: here, port: %2$d}, backends: ['sly:%1$d']}
                          mask.test: {check: {type: tcp, address: here, port: %2$d}, backends: ['http://masked:%1$d']}
                          plain.test: {backends: ['sly:%1$d']}
                          edge.test: {backends: ['http://sly:%1$d']}
                          own.test: {backends: ['here:%1$d']}
                          site.test: {backends: ['here:%2$d']}
                        """.formatted(alone.port(), everywhere.port()))
                .through(
                        "unshare",
                        "-m",
                        "sh",
                        "-c",
                        "mount --bind " + directory.resolve("hosts") + " /etc/hosts && exec \"$@\"",
                        "sh");
        sidecar.start();

        sidecar.awaitStatus("here:" + everywhere.port(), "up");
        sidecar.awaitStatus("here:" + alone.port(), "down");
        sidecar.awaitStatus("sly:" + alone.port(), "down");
        assertThat(sidecar.backend("sly:" + alone.port()).toString()).contains("loopback");
        await().atMost(Sidecar.TIMEOUT)
                .untilAsserted(() -> assertThat(traefik)
                        .exists()
                        .content()
                        .contains("http://127.0.1.1:" + everywhere.port())
                        .doesNotContain("http://sly", "http://masked", "http://here", "http://127.0.0.1"));
    }
}
