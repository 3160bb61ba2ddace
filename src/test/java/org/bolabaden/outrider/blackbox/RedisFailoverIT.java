package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.core.health.sentinel.RedisProcess;
import org.bolabaden.outrider.core.health.sentinel.ServerProcess;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** What the clients of a Redis see of its failover, with the built-in template. */
@Execution(ExecutionMode.CONCURRENT)
@GuardsOrWrites
class RedisFailoverIT {

    private static final int CONNECTIONS = 4;

    @TempDir
    Path directory;

    private static void failOver(RedisSite site) {
        site.sentinel(2).ask("SENTINEL", "FAILOVER", "redis-main");
    }

    /** Whether the pause comes before the promotion is a matter of speed, which {@code bench/} measures. */
    private static void failOverUntilPaused(RedisSite site, RedisWriters... writers) {
        failOver(site);
        site.sidecar.awaitEvent("primary_paused", _ -> true);
        List.of(writers).forEach(RedisWriters::startOver);
    }

    /** Has the leader wait for a promotion that no replica carries out. */
    private static void beginFailoverThatStalls(RedisSite site) {
        List.of(site.redis(2), site.redis(3))
                .forEach(replica -> replica.ask("ACL", "SETUSER", "default", "-slaveof", "-replicaof"));
        failOver(site);
    }

    @Test
    void aPlannedFailoverLosesNoWriteThroughHaproxyOrBesideIt() {
        try (RedisSite site = new RedisSite(directory);
                RedisWriters proxied = new RedisWriters(CONNECTIONS, site.port);
                RedisWriters direct = new RedisWriters(1, site.redis(1).port())) {
            failOverUntilPaused(site, proxied, direct);
            RedisProcess next = site.fleet.awaitOtherThan(site.redis(1));
            site.awaitWriteTo(next);
            proxied.awaitWrites();
            await().atMost(Sidecar.TIMEOUT).until(() -> !direct.errors().isEmpty());

            assertThat(proxied.lostAt(next)).isEmpty();
            assertThat(direct.lostAt(next)).isEmpty();
            assertThat(proxied.errors()).hasSizeLessThanOrEqualTo(CONNECTIONS);
            assertThat(direct.errors().getFirst()).doesNotContain("READONLY");
        }
    }

    /** The replicas cannot log in for a while. */
    private static void restartWithoutReplicas(RedisSite site, RedisWriters writers) {
        List<RedisProcess> replicas = List.of(site.redis(2), site.redis(3));
        replicas.forEach(replica -> replica.ask("CONFIG", "SET", "masterauth", "wrong"));
        writers.kill(site.redis(1));
        site.redis(1).start();
        await().pollDelay(Duration.ofSeconds(1)).until(() -> true);
        replicas.forEach(replica -> replica.ask("CONFIG", "SET", "masterauth", RedisSite.PASSWORD));
        writers.awaitWrites();
    }

    @Test
    void newConnectionsWaitForARestartedPrimaryAndForTheSuccessorOfAKilledOneUnlessTheyGiveUp() throws IOException {
        try (RedisSite site = new RedisSite(directory, HaproxyVersion.V3_2);
                RedisWriters writers = new RedisWriters(CONNECTIONS, site.port)) {
            restartWithoutReplicas(site, writers);
            assertThat(writers.errors()).hasSize(CONNECTIONS).noneMatch(error -> error.contains("NOREPLICAS"));
            site.fleet.awaitQuiet();

            // On a busy machine the restart has caused a failover.
            RedisProcess primary = site.fleet.primary();
            writers.kill(primary);
            RedisWriters.sendAndGiveUp(site.port, "abandoned", 1, Duration.ZERO);
            await().atMost(Sidecar.TIMEOUT)
                    .until(() -> site.edge
                            .ask("show stat")
                            .lines()
                            .noneMatch(row -> row.startsWith("redis-main")
                                    && row.contains("" + primary.port())
                                    && row.contains(",UP,")));
            RedisWriters.sendAndGiveUp(site.port, "large", 60_000, Duration.ZERO);
            RedisWriters.sendAndGiveUp(site.port, "late", 60_000, Duration.ofMillis(400));
            RedisProcess next = site.fleet.awaitOtherThan(primary);
            site.awaitWriteTo(next);
            writers.awaitWrites();

            assertThat(writers.errors()).hasSizeLessThanOrEqualTo(2 * CONNECTIONS);
            assertThat(next.ask("EXISTS", "abandoned", "large", "late")).isEqualTo(0L);
        }
    }

    @Test
    @Tag("long")
    void withoutTheRightToPauseHaproxyStopsTheWrites() {
        try (RedisSite site = new RedisSite(directory);
                RedisWriters writers = new RedisWriters(CONNECTIONS, site.port)) {
            site.redis(1).ask("ACL", "SETUSER", "default", "-client|pause");

            failOver(site);
            await().atMost(Sidecar.TIMEOUT).until(() -> writers.errors().size() >= CONNECTIONS);
            assertThat(site.sidecar
                            .awaitEvent("primary_paused", _ -> true)
                            .path("reason")
                            .asText())
                    .contains("HAProxy cuts");
            writers.startOver();
            RedisProcess next = site.fleet.awaitOtherThan(site.redis(1));
            site.awaitWriteTo(next);

            assertThat(writers.lostAt(next)).isEmpty();
        }
    }

    @Test
    @Tag("long")
    void anAbortedFailoverCostsOneWaitAndCausesNoOther() {
        try (RedisSite site = new RedisSite(directory);
                RedisWriters writers = new RedisWriters(CONNECTIONS, site.port)) {
            beginFailoverThatStalls(site);
            site.sidecar.awaitEvent("failover_abandoned", _ -> true);
            writers.awaitWrites();
            site.fleet.awaitQuiet();

            assertThat(writers.errors()).isEmpty();
            assertThat(site.sidecar.events())
                    .filteredOn(event -> event.path("event").asText().equals("primary_paused"))
                    .hasSize(1);
            assertThat(site.fleet.sentinels())
                    .allSatisfy(sentinel -> assertThat(sentinel.log()).content().doesNotContain("+sdown master"));
        }
    }

    @Test
    @Tag("long")
    void anOutriderThatIsKilledLeavesNothingPausedOrHeld() {
        try (RedisSite site = new RedisSite(directory, HaproxyVersion.V3_2)) {
            site.fleet
                    .sentinels()
                    .forEach(one -> one.ask("SENTINEL", "SET", "redis-main", "down-after-milliseconds", "60000"));
            beginFailoverThatStalls(site);
            await().pollInterval(Duration.ofMillis(10))
                    .atMost(Sidecar.TIMEOUT)
                    .until(() -> site.edge.ask("show stat").contains(",DRAIN,"));

            site.sidecar.kill();

            site.awaitWriteTo(site.redis(1));
        }
    }

    @Test
    @Tag("long")
    void connectionsWaitForABoundedTimeAndInBoundedNumber() throws IOException {
        List<Socket> waiting = new ArrayList<>();
        try (RedisSite site = new RedisSite(directory)) {
            site.fleet.sentinels().forEach(ServerProcess::kill);
            site.redis(1).kill();
            site.sidecar.awaitEvent(
                    "primary_switched", event -> event.path("to").asText().equals("none"));

            for (int i = 0; i < 1_100; i++) {
                waiting.add(new Socket(InetAddress.getLoopbackAddress(), site.port));
            }
            waiting.getLast().setSoTimeout(5_000);
            waiting.getFirst().setSoTimeout(1);
            assertThat(waiting.getLast().getInputStream().read()).isEqualTo(-1);
            assertThatExceptionOfType(SocketTimeoutException.class)
                    .isThrownBy(waiting.getFirst().getInputStream()::read);

            waiting.getFirst().setSoTimeout(30_000);
            assertThat(waiting.getFirst().getInputStream().read()).isEqualTo(-1);
        } finally {
            for (Socket socket : waiting) {
                socket.close();
            }
        }
    }
}
