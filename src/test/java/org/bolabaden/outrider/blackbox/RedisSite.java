package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.core.health.sentinel.RedisFleet;
import org.bolabaden.outrider.core.health.sentinel.RedisProcess;
import org.bolabaden.outrider.core.health.sentinel.RedisSecurity;
import org.bolabaden.outrider.core.health.sentinel.RespClient;
import org.bolabaden.outrider.core.health.sentinel.ServerProcess;

/**
 * Three Redis servers with a password and three Sentinels without, as in the bundle, behind one Outrider and its
 * HAProxy.
 */
final class RedisSite implements AutoCloseable {
    static final String PASSWORD = "plum-tree-41";
    private static final RedisSecurity SECURITY = RedisSecurity.redisPassword(PASSWORD);

    final RedisFleet fleet;
    final Sidecar sidecar;
    final Edge edge;
    final int port = Sidecar.freePort();

    /** Starts everything, and waits until a write through HAProxy reaches the first Redis. */
    RedisSite(Path directory, String... redisLines) {
        this(directory, HaproxyVersion.V2_6, redisLines);
    }

    RedisSite(Path directory, HaproxyVersion version, String... redisLines) {
        fleet = RedisFleet.in(directory)
                .security(SECURITY)
                .redis("min-replicas-to-write 1", "min-replicas-max-lag 2")
                .redis(redisLines)
                .start();
        Path output = directory.resolve("haproxy.cfg");
        edge = new Edge(version, output);
        sidecar = new Sidecar(directory);
        try {
            sidecar.write("password", PASSWORD)
                    .watcher("node: elsewhere\nhealth_checks: {flap: off}\n" + edge.settings()
                            + "templates:\n  - {input: \"builtin:haproxy-tcp\", output: " + output + "}\n");
            choosePrimaryBy("sentinel: {master: redis-main, sentinels: %s, password-file: %s}"
                    .formatted(list(fleet.sentinels()), directory.resolve("password")));
            sidecar.start();
            edge.start();
            awaitWriteTo(redis(1));
            awaitSentinels(sidecar, "redis-main");
        } catch (RuntimeException | AssertionError failed) {
            close();
            throw failed;
        }
    }

    /** A majority is enough for an offer, but any Sentinel may lead the next failover. */
    static void awaitSentinels(Sidecar sidecar, String service) {
        await().atMost(Sidecar.TIMEOUT)
                .untilAsserted(() -> assertThat(sidecar.get("/api/v1/services/" + service)
                                .json()
                                .findValues("names"))
                        .filteredOn(JsonNode::isTextual)
                        .hasSize(3));
    }

    /** Writes services.yaml with that key. */
    void choosePrimaryBy(String key) {
        sidecar.services("version: 1\ntcp:\n  redis-main:\n    port: %d\n    %s\n    backends: %s\n"
                .formatted(port, key, list(fleet.redis())));
    }

    private static String list(List<? extends ServerProcess> servers) {
        return servers.stream().map(one -> '"' + one.endpoint() + '"').collect(Collectors.joining(", ", "[", "]"));
    }

    /** Counted from 1, as the manual's nodes are. */
    RedisProcess redis(int node) {
        return fleet.redis().get(node - 1);
    }

    ServerProcess sentinel(int node) {
        return fleet.sentinels().get(node - 1);
    }

    /** A session through HAProxy. */
    RespClient connect() throws IOException {
        return RedisWriters.connect(port);
    }

    /** Writes through HAProxy. Returns the port of the Redis that took the write, its refusal, or {@code cut}. */
    String write() {
        try (RespClient client = connect()) {
            client.ask("INCR", "written");
            return RespClient.pairs(client.ask("CONFIG", "GET", "port")).get("port");
        } catch (RespClient.Refused refused) {
            return refused.getMessage();
        } catch (IOException cut) {
            return "cut";
        }
    }

    void awaitWriteTo(RedisProcess redis) {
        awaitWrite(Integer.toString(redis.port()));
    }

    void awaitWrite(String outcome) {
        await().atMost(Sidecar.TIMEOUT)
                .pollInterval(Duration.ofMillis(100))
                .until(this::write, said -> said.startsWith(outcome));
    }

    @Override
    public void close() {
        sidecar.close();
        edge.close();
        fleet.close();
    }
}
