package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.core.health.sentinel.RedisProcess;
import org.bolabaden.outrider.core.health.sentinel.RedisSecurity;
import org.bolabaden.outrider.core.health.sentinel.RespClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A listed tcp service that names no balance, with real Redis servers behind a rendered HAProxy. */
@Execution(ExecutionMode.CONCURRENT)
class OneBackendIT {
    @TempDir
    Path directory;

    private final int queue = Sidecar.freePort();
    private final int sessions = Sidecar.freePort();
    private final List<RedisProcess> servers = new ArrayList<>();
    private Edge edge;
    private Sidecar sidecar;

    @BeforeEach
    void configure() {
        Path output = directory.resolve("haproxy.cfg");
        edge = new Edge(HaproxyVersion.V2_6, output);
        sidecar = new Sidecar(directory)
                .watcher("node: elsewhere\nhealth_checks: {flap: off}\n" + edge.settings()
                        + "templates: [{input: 'builtin:haproxy-tcp', output: " + output + "}]\n");
    }

    @AfterEach
    void stop() {
        sidecar.close();
        edge.close();
        servers.forEach(RedisProcess::close);
    }

    private RedisProcess redis(Optional<RedisProcess> master, RedisSecurity security) {
        servers.add(RedisProcess.start(directory, security, master, List.of()));
        return servers.getLast();
    }

    private RedisProcess master() {
        return redis(Optional.empty(), RedisSecurity.none());
    }

    private static String listed(String name, int port, RedisProcess first, RedisProcess second, String more) {
        return "  %s: {port: %d, backends: ['%s', '%s']%s}%n"
                .formatted(name, port, first.endpoint(), second.endpoint(), more);
    }

    private void start(String services) {
        sidecar.services("tcp:\n" + services).start();
        sidecar.awaitEvent("output_written", _ -> true);
        edge.start();
    }

    /** Returns the ports of the servers that took six writes, and the errors of the writes that failed. */
    private static Set<String> writes(int port, RedisSecurity security) {
        Set<String> outcomes = new HashSet<>();
        for (int write = 0; write < 6; write++) {
            try (RespClient client = RespClient.to(port, security, false)) {
                client.ask("INCR", "written");
                outcomes.add(
                        RespClient.pairs(client.ask("CONFIG", "GET", "port")).get("port"));
            } catch (RespClient.Refused refused) {
                outcomes.add(refused.getMessage());
            } catch (IOException cut) {
                outcomes.add("cut");
            }
        }
        return outcomes;
    }

    private static void awaitWrites(int port, RedisSecurity security, RedisProcess... takers) {
        await().atMost(Sidecar.TIMEOUT)
                .untilAsserted(() -> assertThat(writes(port, security))
                        .isEqualTo(Stream.of(takers)
                                .map(one -> Integer.toString(one.port()))
                                .collect(Collectors.toSet())));
    }

    private void awaitOverview(String... words) {
        await().atMost(Sidecar.TIMEOUT)
                .untilAsserted(
                        () -> assertThat(sidecar.get("/api/v1/overview").body()).contains(words));
    }

    @Test
    void theMasterOrTheFirstTakesAllWritesAndOnlyAPromotionMovesThem() {
        RedisProcess master = master();
        RedisProcess replica = redis(Optional.of(master), RedisSecurity.none());
        RedisProcess first = master();
        RedisProcess unrelated = master();
        start(listed("queue", queue, replica, master, "") + listed("sessions", sessions, first, unrelated, ""));
        awaitWrites(queue, RedisSecurity.none(), master);
        awaitWrites(sessions, RedisSecurity.none(), first);
        awaitOverview("does not use the Redis master");
        Artefact.Ended status = Artefact.runIn(directory, "status");
        assertThat(status.out())
                .as(status.err())
                .contains(
                        "queue uses " + master.endpoint(),
                        "'balance: roundrobin'",
                        "sessions does not use the Redis master",
                        "only private clients reach queue (%d), sessions (%d)".formatted(queue, sessions),
                        "'public: true'");
        assertThat(Artefact.runIn(directory, "drain", "queue/" + master.endpoint())
                        .err())
                .contains("no other copy can take over queue");
        await().atMost(Sidecar.TIMEOUT).until(() -> replica.ask("GET", "written") != null);

        first.kill();
        master.kill();
        replica.ask("REPLICAOF", "NO", "ONE");

        awaitWrites(queue, RedisSecurity.none(), replica);
        assertThat(writes(sessions, RedisSecurity.none())).containsExactly("cut");
        assertThat(unrelated.ask("GET", "written")).isNull();
    }

    @Test
    @Tag("long")
    void aRedisWithAPasswordIsReportedUntilItsCheckHasThePassword() {
        RedisSecurity security = RedisSecurity.redisPassword("quince-7");
        RedisProcess master = redis(Optional.empty(), security);
        RedisProcess replica = redis(Optional.of(master), security);
        sidecar.write("password", "quince-7");
        start(listed("queue", queue, replica, master, ""));
        awaitOverview("may be a Redis replica", "password_file");

        sidecar.services(
                "tcp:\n" + listed("queue", queue, replica, master, ", check: {type: redis, password_file: password}"));

        awaitWrites(queue, security, master);
    }

    @Test
    @Tag("long")
    void aServerThatIsNoRedisIsAskedOnceAndThenLeftAlone() throws IOException {
        try (Nginx one = new Nginx("one", directory, "127.0.0.11", Sidecar.freePort()).start();
                Nginx two = new Nginx("two", directory, "127.0.0.12", Sidecar.freePort()).start()) {
            start("  relay: {port: %d, backends: ['%s', '%s']}%n".formatted(queue, two.endpoint(), one.endpoint()));

            await().atMost(Sidecar.TIMEOUT)
                    .until(() -> new Client(queue).answerers(6).equals(Set.of("two")));
            await().atMost(Sidecar.TIMEOUT)
                    .until(() -> sidecar.get("/api/v1/services/relay")
                            .json()
                            .at("/primary/servers")
                            .isEmpty());
            awaitOverview("All is well");
            assertThat(Artefact.runIn(directory, "lint").err()).contains("note: only private clients reach relay");
        }
    }
}
