package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.bolabaden.outrider.core.haproxy.HaproxyProcess;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.core.health.sentinel.RedisFleet;
import org.bolabaden.outrider.core.health.sentinel.RedisProcess;
import org.bolabaden.outrider.core.health.sentinel.RedisSecurity;
import org.bolabaden.outrider.core.plan.ServerPlan.Admin;
import org.bolabaden.outrider.deployment.ManualSection;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The manual's "Redis behind your HAProxy", and files that differ from it. */
@Execution(ExecutionMode.CONCURRENT)
@GuardsOrWrites
class RedisBehindHaproxyIT {

    private static final RedisSecurity SECURITY = RedisSecurity.redisPassword(RedisSite.PASSWORD);
    private static final List<String> NAMES = List.of("one", "two", "three");

    @TempDir
    Path directory;

    private final int port = Sidecar.freePort();
    private HaproxyVersion version = HaproxyVersion.V2_6;
    private RedisFleet fleet;
    private HaproxyProcess haproxy;
    private Sidecar sidecar;

    private void start(UnaryOperator<String> haproxyCfg, UnaryOperator<String> servicesYaml) {
        fleet = RedisFleet.in(directory)
                .security(SECURITY)
                .redis("min-replicas-to-write 1", "min-replicas-max-lag 2")
                .start();
        List<String> lines =
                local(haproxyCfg.apply(example("haproxy"))).lines().skip(1).toList();
        haproxy = HaproxyProcess.of(version)
                .section(lines.getFirst(), lines.subList(1, lines.size()))
                .start();
        sidecar = new Sidecar(directory)
                .write("redis_password", RedisSite.PASSWORD)
                .watcher("")
                .services(local(servicesYaml.apply(example("yaml"))));
        sidecar.start("--haproxy", haproxy.socket());
    }

    private void startAndAwaitPrimary(UnaryOperator<String> haproxyCfg) {
        start(haproxyCfg, UnaryOperator.identity());
        sidecar.awaitEvent("primary_offered", _ -> true);
        RedisSite.awaitSentinels(sidecar, "redis");
        await().atMost(Sidecar.TIMEOUT).until(() -> serving().equals(List.of("one")));
    }

    private static String example(String language) {
        return ManualSection.REDIS_BEHIND_HAPROXY.blocks(language).getFirst();
    }

    private String local(String example) {
        String text = example.replace("127.0.0.1:6379", "127.0.0.1:" + port)
                .replace("PASSWORD", RedisSite.PASSWORD)
                .replace("/etc/bolabaden", directory.toString());
        for (int i = 0; i < NAMES.size(); i++) {
            text = text.replace(
                            "10.8.0." + (i + 1) + ":6380", fleet.redis().get(i).endpoint())
                    .replace(
                            "10.8.0." + (i + 1) + ":26379",
                            fleet.sentinels().get(i).endpoint());
        }
        return text;
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable started : new AutoCloseable[] {sidecar, haproxy, fleet}) {
            if (started != null) {
                started.close();
            }
        }
    }

    private RedisWriters writers() {
        return new RedisWriters(2, port);
    }

    private List<String> serving() {
        return NAMES.stream()
                .filter(name -> haproxy.server("redis", name).serving())
                .toList();
    }

    private RedisProcess awaitSuccessorOf(RedisProcess old) {
        RedisProcess next = fleet.awaitOtherThan(old);
        await().atMost(Sidecar.TIMEOUT)
                .until(() -> serving().equals(List.of(NAMES.get(fleet.redis().indexOf(next)))));
        return next;
    }

    private RedisProcess killPrimary() {
        RedisProcess old = fleet.primary();
        old.kill();
        return awaitSuccessorOf(old);
    }

    @Test
    void theExampleLosesNoWriteAndFailsNoReconnect() {
        startAndAwaitPrimary(UnaryOperator.identity());
        assertThat(Artefact.runIn(directory, "lint").exit()).isZero();
        try (RedisWriters writers = writers()) {
            fleet.sentinels().getFirst().ask("SENTINEL", "FAILOVER", "redis-main");
            sidecar.awaitEvent("primary_paused", _ -> true);
            writers.startOver();
            RedisProcess next = awaitSuccessorOf(fleet.redis().getFirst());
            writers.awaitWrites();

            assertThat(writers.lostAt(next)).isEmpty();
            assertThat(writers.errors()).hasSizeLessThanOrEqualTo(2);
        }
    }

    @Test
    @Tag("long")
    void theExampleFailsNoReconnectWhenThePrimaryIsKilledAndDeliversNothingThatWasGivenUp() throws IOException {
        version = HaproxyVersion.V3_4;
        startAndAwaitPrimary(UnaryOperator.identity());
        try (RedisWriters writers = writers()) {
            RedisProcess old = fleet.primary();
            old.kill();
            RedisWriters.sendAndGiveUp(port, "abandoned", 1, Duration.ZERO);
            RedisWriters.sendAndGiveUp(port, "late", 60_000, Duration.ofMillis(400));
            RedisProcess next = awaitSuccessorOf(old);
            writers.awaitWrites();

            assertThat(next.ask("EXISTS", "abandoned", "late")).isEqualTo(0L);

            assertThat(writers.errors()).hasSizeLessThanOrEqualTo(2);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 100, 400, 800, 1_100, 1_300, 1_600})
    @Tag("long")
    void anOutriderThatIsKilledDuringAFailoverLeavesNothingPausedOrHeld(int afterMillis) throws InterruptedException {
        startAndAwaitPrimary(UnaryOperator.identity());
        RedisProcess old = fleet.primary();
        fleet.sentinels().getFirst().ask("SENTINEL", "FAILOVER", "redis-main");
        Thread.sleep(afterMillis);

        sidecar.kill();

        // A pause holds back PUBLISH too, for which this client waits 5 s at most.
        fleet.redis()
                .forEach(server -> await().ignoreExceptionsMatching(
                                cut -> !(cut.getCause() instanceof SocketTimeoutException))
                        .until(() -> server.ask("PUBLISH", "nobody", "listens").equals(0L)));
        awaitSuccessorOf(old);
        assertThat(NAMES).allMatch(name -> haproxy.server("redis", name).admin() == Admin.READY);
    }

    @Test
    @Tag("long")
    void withoutThePasswordOutriderLeavesTheFailoverToHaproxy() {
        start(UnaryOperator.identity(), yaml -> yaml.replaceFirst(".*password-file.*", ""));
        sidecar.awaitEvent("primary_unknown", _ -> true);

        killPrimary();

        try (RedisWriters writers = writers()) {
            writers.awaitWrites();
            assertThat(writers.errors()).isEmpty();
        }
    }

    @Test
    void aFormerPrimaryGetsNoSessionThroughUseServer() {
        startAndAwaitPrimary(
                cfg -> cfg.replace("inter 1s", "inter 100ms rise 1") + "    use-server one if { srv_is_up(one) }\n");
        RedisProcess next = killPrimary();
        RedisProcess old = fleet.redis().getFirst();

        try (RedisWriters kept = writers()) {
            old.start();
            old.ask("CONFIG", "SET", "min-replicas-to-write", "0");
            for (int i = 0; i < 3; i++) {
                try (RedisWriters fresh = writers()) {
                    assertThat(fresh.lostAt(next)).isEmpty();
                    assertThat(fresh.errors()).isEmpty();
                }
            }
            assertThat(kept.errors()).isEmpty();
        }
        assertThat(haproxy.server("redis", "one").inMaintenance()).isTrue();

        sidecar.stop();
        assertThat(haproxy.server("redis", "one").inMaintenance()).isFalse();
    }
}
