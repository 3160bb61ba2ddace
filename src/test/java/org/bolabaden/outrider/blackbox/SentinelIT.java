package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.health.sentinel.RedisFleet;
import org.bolabaden.outrider.core.health.sentinel.RedisProcess;
import org.bolabaden.outrider.core.health.sentinel.RedisSecurity;
import org.bolabaden.outrider.core.health.sentinel.RespClient;
import org.bolabaden.outrider.core.health.sentinel.decision.PrimaryStateFile;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * One primary at the most, with real sentinels, a real HAProxy that is reloaded, and clients that keep their
 * connections.
 */
@Execution(ExecutionMode.CONCURRENT)
@GuardsOrWrites
class SentinelIT {
    private static final RedisSecurity OPEN = RedisSecurity.none();

    @TempDir
    Path directory;

    private final int port = Sidecar.freePort();
    private final int readPort = Sidecar.freePort();
    private final List<RespClient> clients = new ArrayList<>();
    private RedisFleet fleet;
    private Edge edge;
    private Sidecar sidecar;

    @BeforeEach
    void start() {
        fleet = RedisFleet.in(directory).start();
        Path output = directory.resolve("haproxy.cfg");
        edge = new Edge(HaproxyVersion.V2_6, output);
        sidecar = new Sidecar(directory)
                .watcher("node: elsewhere\nhealth_checks: {flap: off}\n" + edge.settings()
                        + "templates:\n  - {input: \"builtin:haproxy-tcp\", output: " + output + "}\n")
                .services(services())
                .start();
        edge.start();
        awaitServing(fleet.primary());
    }

    @AfterEach
    void stop() {
        clients.forEach(RespClient::close);
        if (sidecar != null) {
            sidecar.close();
        }
        if (edge != null) {
            edge.close();
        }
        fleet.close();
    }

    private String services() {
        String sentinels = fleet.sentinels().stream()
                .map(one -> "\"" + one.endpoint() + "\"")
                .collect(Collectors.joining(", "));
        String backends = fleet.redis().stream()
                .map(one -> "      - {host: 127.0.0.1, port: %d}%n".formatted(one.port()))
                .collect(Collectors.joining());
        return """
                version: 1
                tcp:
                  redis-main:
                    port: %d
                    sentinel: {master: redis-main, sentinels: [%s]}
                    read_pool: {port: %d, max_lag: 10s}
                    backends:
                %s
                """.formatted(port, sentinels, readPort, backends);
    }

    /** The servers of the pool that take sessions, as HAProxy's own socket tells. */
    private Set<String> serving() {
        Set<String> serving = new TreeSet<>();
        edge.ask("show servers state redis-main")
                .lines()
                .map(line -> line.split(" "))
                // Forced or inherited maintenance and drain take a server out; op_state 2 is up.
                .filter(columns -> columns.length > 8 && columns[1].equals("redis-main"))
                .filter(columns -> !columns[3].equals(ServerRef.WAITING))
                .filter(columns ->
                        columns[5].equals("2") && (Integer.parseInt(columns[6]) & (1 | 2 | 8 | 16 | 32)) == 0)
                .forEach(columns -> serving.add(columns[3]));
        return serving;
    }

    private void awaitServing(RedisProcess one) {
        await().atMost(Sidecar.TIMEOUT).until(() -> serving().equals(Set.of(one.endpoint())));
    }

    private RespClient connect(int through) {
        try {
            RespClient client = RespClient.plain(through, OPEN);
            clients.add(client);
            return client;
        } catch (IOException failed) {
            throw new AssertionError(failed);
        }
    }

    /** The response, an error's text, or {@code cut}. */
    private static String answer(RespClient client, String... words) {
        try {
            return "" + client.ask(words);
        } catch (RespClient.Refused refused) {
            return refused.getMessage();
        } catch (IOException cut) {
            return "cut";
        }
    }

    private String written(String key) {
        RespClient client = connect(port);
        return answer(client, "SET", key, "x");
    }

    private boolean has(RedisProcess redis, String key) {
        return Long.valueOf(1).equals(redis.ask("EXISTS", key));
    }

    private List<JsonNode> offers() {
        return sidecar.events().stream()
                .filter(event -> event.path("event").asText().equals("primary_offered"))
                .toList();
    }

    private JsonNode awaitOffered(RedisProcess one) {
        return sidecar.awaitEvent(
                "primary_offered", event -> event.path("backend").asText().equals(one.endpoint()));
    }

    private void reload() {
        // A master that is still starting ignores the signal.
        edge.awaitMaster();
        long before = edge.worker();
        try {
            new ProcessBuilder("kill", "-USR2", Long.toString(edge.master()))
                    .inheritIO()
                    .start()
                    .waitFor();
        } catch (IOException | InterruptedException failed) {
            throw new AssertionError(failed);
        }
        await().atMost(Sidecar.TIMEOUT).until(() -> edge.worker() != before && edge.worker() > 0);
        awaitServing(fleet.primary());
    }

    /**
     * Waits until the old one is a replica, which takes Sentinel ten seconds; nothing but the new one may serve
     * meanwhile.
     */
    private void neverServedUntilItFollows(RedisProcess old, RedisProcess next) {
        await().atMost(Sidecar.TIMEOUT).until(() -> {
            assertThat(serving()).isSubsetOf(next.endpoint());
            try {
                return old.role().equals("slave");
            } catch (UncheckedIOException hungUp) {
                // Redis closes its clients' connections at the moment it is made a replica.
                return false;
            }
        });
    }

    @Tag(Artefact.EVERYDAY)
    @Test
    void aKilledPrimaryIsFollowedAndNeverOfferedWhenItComesBackSayingMaster() {
        RedisProcess old = fleet.primary();
        assertThat(written("before")).isEqualTo("OK");

        old.kill();
        RedisProcess next = fleet.awaitOtherThan(old);

        JsonNode offered = awaitOffered(next);
        assertThat(offered.path("service").asText()).isEqualTo("redis-main");
        // If the Sentinels' word comes before the new primary's own, no primary is offered in between.
        JsonNode left = offered.path("from").asText().equals("none")
                ? sidecar.awaitEvent("primary_withheld", _ -> true)
                : offered;
        assertThat(left.path("from").asText()).isEqualTo(old.endpoint());
        assertThat(offered.path("to").asText()).isEqualTo(next.endpoint());
        awaitServing(next);
        assertThat(written("after")).isEqualTo("OK");
        assertThat(has(next, "after")).isTrue();
        old.start();
        assertThat(old.role()).isEqualTo("master");
        neverServedUntilItFollows(old, next);
        assertThat(offers()).last().isEqualTo(offered);
        assertThat(sidecar.get("/metrics", "text/plain").body())
                .containsPattern("outrider_sentinel_primary\\{[^}]*" + next.endpoint() + "[^}]*\\} 1");
    }

    @Test
    void theReadPoolAnswersFromReplicas() {
        RedisProcess primary = fleet.primary();
        Set<String> others = fleet.redis().stream()
                .filter(one -> one != primary)
                .map(RedisProcess::endpoint)
                .collect(Collectors.toSet());

        // Until the first checks are through the primary may answer, as it does when no replica can.
        await().atMost(Sidecar.TIMEOUT).until(() -> readers(8).equals(others));

        assertThat(answer(connect(readPort), "SET", "key", "x")).startsWith("READONLY");
        assertThat(serving()).containsExactly(primary.endpoint());
        // The primary is meant to be out of the read pool, so that must raise no warning.
        assertThat(sidecar.events())
                .filteredOn(event -> event.path("service").asText().endsWith("-ro")
                        && event.path("backend").asText().equals(primary.endpoint()))
                .isNotEmpty()
                .allSatisfy(event -> assertThat(event.path("level").asText()).isEqualTo("info"));
        await().atMost(Sidecar.TIMEOUT).until(this::readPoolsCondition, "well"::equals);
        assertThat(sidecar.get("/api/v1/status").json().path("unhealthy")).isEmpty();
        assertThat(sidecar.get("/metrics", "text/plain").body().lines())
                .filteredOn(line -> line.startsWith("outrider_backend_up{"))
                .isNotEmpty()
                .allMatch(line -> line.contains("} 1"));
    }

    private String readPoolsCondition() {
        return sidecar.get("/api/v1/page")
                .json()
                .path("services")
                .valueStream()
                .filter(service -> service.path("name").asText().equals("redis-main-ro"))
                .findFirst()
                .orElseThrow()
                .path("condition")
                .asText();
    }

    @Test
    @Tag("long")
    void aDiskThatHangsDoesNotDelayAFailover() throws IOException {
        Path hanging = directory.resolve("hanging");
        Path shim = CProgram.compile(directory, "hanging-disk", "-shared", "-fPIC");
        sidecar.stop();
        sidecar.environment("LD_PRELOAD", shim.toString())
                .environment("HANG_WHILE", hanging.toString())
                .start();
        RedisProcess old = fleet.primary();
        awaitServing(old);
        await().atMost(Sidecar.TIMEOUT).ignoreExceptions().until(() -> savedPrimary() == old.port());

        Files.createFile(hanging);
        old.kill();

        RedisProcess next = fleet.awaitOtherThan(old);
        awaitServing(next);
        assertThat(written("after")).isEqualTo("OK");
        assertThat(savedPrimary()).isEqualTo(old.port());
        Files.delete(hanging);
        await().atMost(Sidecar.TIMEOUT).until(() -> savedPrimary() == next.port());
    }

    private int savedPrimary() throws IOException {
        return PrimaryStateFile.read(PrimaryStateFile.in(directory.resolve("state")))
                .primary(new ServiceName("redis-main"))
                .orElseThrow()
                .port();
    }

    @Test
    void aDrainOfThePrimaryIsRefusedUnlessItIsMovedWhichCutsTheSessionsOfAnOldWorkerToo() {
        RedisProcess old = fleet.primary();
        String primary = "redis-main/" + old.endpoint();
        RespClient inOldWorker = connect(port);
        assertThat(answer(inOldWorker, "PING")).isEqualTo("PONG");
        reload();

        assertThat(Artefact.runIn(directory, "drain", primary).exit()).isEqualTo(2);
        assertThat(answer(inOldWorker, "SET", "before", "x")).isEqualTo("OK");

        Artefact.Ended moved = Artefact.runIn(directory, "drain", primary, "--move-primary", "--wait");
        assertThat(moved.exit()).as(moved.err()).isZero();
        RedisProcess next = fleet.awaitOtherThan(old);
        assertThat(serving()).containsExactly(next.endpoint());
        assertThat(answer(inOldWorker, "SET", "stale", "x")).isEqualTo("cut");
        assertThat(written("after")).isEqualTo("OK");
        assertThat(has(next, "before")).isTrue();
        assertThat(Artefact.runIn(directory, "explain", "redis-main").out()).contains(next.endpoint());
    }

    /** Who answers that many new connections to the read pool. */
    private Set<String> readers(int connections) {
        Set<String> readers = new TreeSet<>();
        for (int i = 0; i < connections; i++) {
            answer(connect(readPort), "INFO", "server")
                    .lines()
                    .filter(line -> line.startsWith("tcp_port:"))
                    .forEach(line -> readers.add("127.0.0.1:" + line.substring("tcp_port:".length())));
        }
        return readers;
    }
}
