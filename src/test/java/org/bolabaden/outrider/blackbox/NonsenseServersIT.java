package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.blackbox.NonsenseServer.Manner;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sentinels, Redis servers and a store that talk nonsense: each is told of once, and costs next to nothing. */
@Tag("long")
class NonsenseServersIT {
    private static final Duration WATCHED = Duration.ofSeconds(5);

    @TempDir
    Path directory;

    private final Map<Manner, NonsenseServer> servers = new EnumMap<>(Manner.class);
    private final PlantedSecrets secrets = new PlantedSecrets();
    private Sidecar sidecar;

    @AfterEach
    void stop() throws IOException {
        sidecar.close();
        for (NonsenseServer server : servers.values()) {
            server.close();
        }
    }

    private void start() throws IOException {
        secrets.file(directory, "redis-password", "");
        secrets.file(directory, "sentinel-password", "");
        StringBuilder services = new StringBuilder("version: 1\ntcp:\n");
        for (Manner manner : Manner.values()) {
            NonsenseServer server = new NonsenseServer(manner);
            servers.put(manner, server);
            services.append("""
                      redis-%1$d:
                        port: %2$d
                        check: {type: redis, password_file: redis-password, interval: 1s}
                        sentinel: {master: m, sentinels: ["127.0.0.1:%3$d"], password-file: redis-password, sentinel-password-file: sentinel-password}
                        backends: [{host: 127.0.0.1, port: %3$d}]
                    """.formatted(manner.ordinal(), 10_000 + manner.ordinal(), server.port()));
        }
        sidecar = new Sidecar(directory)
                .services(services.toString())
                .watcher("""
                        node: n1
                        peers: {via: redis, redis: {address: "127.0.0.1:%d", password_file: redis-password}}
                        """.formatted(servers.get(Manner.REPEATS).port()))
                .start();
    }

    /** Of processor time, in hundredths of a second (proc(5)). */
    private long ticks() throws IOException {
        String[] fields = Files.readString(Path.of("/proc/" + sidecar.pid() + "/stat"))
                .replaceFirst(".*\\) ", "")
                .split(" ");
        return Long.parseLong(fields[11]) + Long.parseLong(fields[12]);
    }

    @Test
    void eachIsToldOfOnceWithItsReasonAndNothingOfWhatItSays() throws Exception {
        start();
        for (NonsenseServer server : servers.values()) {
            JsonNode lost = sidecar.awaitEvent(
                    "sentinel_lost", event -> event.path("backend").asText().endsWith(":" + server.port()));
            assertThat(lost.path("reason").asText()).isNotBlank();
        }
        sidecar.awaitEvent("peer_store_lost", event -> true);

        int before = sidecar.events().size();
        int connected =
                servers.values().stream().mapToInt(NonsenseServer::connections).sum();
        long used = ticks();
        Thread.sleep(WATCHED.toMillis());

        // Nine sentinels, nine Redis servers with a check each, and a store: a few attempts a second, and nothing new
        // to say.
        assertThat(sidecar.events().size() - before).isLessThan(10);
        assertThat(servers.values().stream()
                                .mapToInt(NonsenseServer::connections)
                                .sum()
                        - connected)
                .isLessThan(50 * (int) WATCHED.toSeconds());
        assertThat(ticks() - used).isLessThan(50 * WATCHED.toSeconds());
        assertThat(sidecar.errors()).isEmpty();
        assertThat(sidecar.isRunning()).isTrue();

        // They did hear the passwords, and said them back.
        assertThat(secrets.foundIn(Map.of("heard", servers.get(Manner.REPEATS).heard())))
                .containsExactly("redis-password in heard", "sentinel-password in heard");
        assertThat(secrets.foundIn(Map.of(
                        "events", sidecar.events().toString(),
                        "status", sidecar.get("/api/v1/status").body(),
                        "backends", sidecar.get("/api/v1/backends").body(),
                        "peers", sidecar.get("/api/v1/peers").body())))
                .isEmpty();
        await().atMost(Sidecar.TIMEOUT).until(sidecar::isAnswering);
        assertThat(List.of(sidecar.get("/health/live").status())).containsExactly(200);
    }
}
