package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.Set;
import org.bolabaden.outrider.apply.haproxy.HaproxyProcess;
import org.bolabaden.outrider.apply.haproxy.HaproxyVersion;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The main job on every HAProxy that is promised: a backend dies and comes back, HAProxy reloads and restarts. */
class HaproxyVersionsIT {
    @TempDir
    Path directory;

    @ParameterizedTest
    @EnumSource(HaproxyVersion.class)
    void aBackendsDeathAReloadAndARestartAllEndRight(HaproxyVersion version) throws Exception {
        try (HaproxyProcess haproxy = HaproxyProcess.of(version)
                        .masterWorker()
                        .frontend("edge", "site")
                        .backend("site", "balance roundrobin", "option redispatch 1")
                        .start();
                Nginx one = new Nginx("one", directory, "127.0.0.11", Sidecar.freePort()).start();
                Nginx two = new Nginx("two", directory, "127.0.0.12", Sidecar.freePort()).start();
                Sidecar sidecar = sidecar(haproxy, one, two).start()) {
            assertThat(sidecar.get("/health/live").status()).isEqualTo(200);
            Client clients = new Client(haproxy.port("edge"));
            awaitAnswerers(clients, "one", "two");

            two.kill();
            awaitAnswerers(clients, "one");

            long worker = haproxy.read().worker().pid();
            haproxy.reload();
            await().atMost(Sidecar.TIMEOUT).until(() -> haproxy.read().worker().pid() != worker);
            awaitAnswerers(clients, "one");

            two.start();
            awaitAnswerers(clients, "one", "two");

            haproxy.kill();
            haproxy.restart();
            awaitAnswerers(clients, "one", "two");
        }
    }

    @Test
    void whomHaproxyItselfHasTakenOutIsShownAsOutAndADeadHaproxyServesNobody() {
        try (Nginx one = new Nginx("one", directory, "127.0.0.11", Sidecar.freePort()).start();
                Nginx two = new Nginx("two", directory, "127.0.0.12", Sidecar.freePort()).start();
                HaproxyProcess haproxy = HaproxyProcess.of(HaproxyVersion.V2_6)
                        .backend(
                                "site",
                                "option httpchk GET /only-one",
                                "http-check expect rstring one",
                                "server first %s check inter 200ms".formatted(one.endpoint()),
                                "server second %s check inter 200ms".formatted(two.endpoint()))
                        .start();
                Sidecar sidecar = sidecar(haproxy, one, two).start()) {
            sidecar.awaitStatus(two.endpoint(), "up");
            await().atMost(Sidecar.TIMEOUT)
                    .until(() -> sidecar.backend(two.endpoint()).has("out"));

            JsonNode second = sidecar.backend(two.endpoint());
            assertThat(second.path("serving").asBoolean()).isFalse();
            assertThat(second.path("up").asBoolean()).isFalse();
            assertThat(second.path("out").path("state").asText()).isEqualTo("down");
            assertThat(second.path("out").path("reason").asText()).contains("site/second", "L7");
            assertThat(sidecar.get("/metrics", "text/plain").body())
                    .containsPattern("outrider_backend_up\\{.*backend=\"" + two.endpoint() + "\".*} 0")
                    .containsPattern("outrider_service_healthy_backends\\{service=\"site\"} 1");

            haproxy.kill();

            await().atMost(Sidecar.TIMEOUT)
                    .until(() -> sidecar.get("/api/v1/services/site")
                            .json()
                            .path("serving")
                            .isEmpty());
            assertThat(sidecar.backend(one.endpoint()).path("out").path("state").asText())
                    .isEqualTo("unreachable");
        }
    }

    private Sidecar sidecar(HaproxyProcess haproxy, Nginx one, Nginx two) {
        return new Sidecar(directory)
                .watcher("node: elsewhere%nhaproxy: {socket: %s}%n".formatted(haproxy.socket()))
                .services("""
                        version: 1
                        tcp:
                          site:
                            port: 8080
                            check: {type: http, path: /_healthz}
                            backends:
                              - {host: 127.0.0.11, port: %d}
                              - {host: 127.0.0.12, port: %d}
                        """.formatted(one.port(), two.port()));
    }

    private static void awaitAnswerers(Client clients, String... names) {
        await().atMost(Sidecar.TIMEOUT).until(() -> clients.answerers(6).equals(Set.of(names)));
    }
}
