package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.bolabaden.outrider.features.fleet.traefik.TraefikProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A drain of a backend of services.yaml on a node that has a Traefik and no HAProxy: docs/deploy.md. */
@Tag("long")
class TraefikDrainIT {
    @TempDir
    Path directory;

    @Test
    void theWaitEndsWhenTraefikHasLeftTheBackendOutAndItsLastRequestIsAnswered()
            throws IOException, InterruptedException {
        try (HoldingBackend local = new HoldingBackend("local", "127.0.0.1", Sidecar.freePort());
                HoldingBackend spare = new HoldingBackend("spare", "127.0.0.2", Sidecar.freePort());
                TraefikProcess traefik = TraefikProcess.traefik().oftenChanged().start();
                Sidecar sidecar = new Sidecar(directory)) {
            sidecar.services("""
                    version: 1
                    http:
                      site.test:
                        backends: [{host: 127.0.0.1, port: %d}, {host: 127.0.0.2, port: %d}]
                    """.formatted(local.port(), spare.port()))
                    .watcher("""
                    node: 127.0.0.1
                    traefik: {api: "%s"}
                    templates: [{input: "builtin:traefik-http", output: %s}]
                    """.formatted(traefik.apiUrl(), traefik.provided().resolve("outrider.yaml")))
                    .start();
            String backend = "site.test/127.0.0.1:" + local.port();
            sidecar.awaitStatus("127.0.0.2:" + spare.port(), "up");
            await().atMost(Sidecar.TIMEOUT).until(() -> request(traefik, "/"), "local"::equals);
            CompletableFuture<String> held = local.inBackground(() -> request(traefik, "/held"));
            await().atMost(Sidecar.TIMEOUT).until(local::isHolding);

            sidecar.drain(backend);
            await().atMost(Sidecar.TIMEOUT).untilAsserted(() -> {
                JsonNode drain = sidecar.get("/api/v1/drains").json().path(0);
                assertThat(drain.path("serving")).isEmpty();
                assertThat(drain.path("sessions").asInt()).isOne();
            });
            assertThat(request(traefik, "/")).isEqualTo("spare");
            Artefact.Ended impatient = Artefact.runIn(directory, "drain", backend, "--wait", "--timeout", "1s");
            assertThat(impatient.exit()).as(impatient.out()).isOne();

            // Traefik keeps the connection for 90 s after the response.
            local.release();
            Artefact.Ended patient = Artefact.runIn(directory, "drain", backend, "--wait");
            assertThat(patient.out()).contains("no session is left");
            assertThat(patient.exit()).isZero();
            assertThat(held).succeedsWithin(Sidecar.TIMEOUT).isEqualTo("local");
        }
    }

    private String request(TraefikProcess traefik, String path) {
        return Pki.Programs.run(
                        directory,
                        "curl",
                        "-sS",
                        "-m",
                        "120",
                        "--noproxy",
                        "*",
                        "-H",
                        "Host: site.test",
                        "http://127.0.0.1:" + traefik.port("web") + path)
                .text()
                .strip();
    }
}
