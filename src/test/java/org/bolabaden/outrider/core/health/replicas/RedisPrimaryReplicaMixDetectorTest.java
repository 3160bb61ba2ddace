package org.bolabaden.outrider.core.health.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.OutboundAddressPolicy;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.load.ConfigurationFiles;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.core.health.probe.ProbeSettings;
import org.bolabaden.outrider.core.health.probe.TestingRedis;
import org.bolabaden.outrider.core.health.probe.engine.ProbeEngine;
import org.bolabaden.outrider.support.events.Cause;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class RedisPrimaryReplicaMixDetectorTest {
    private static final Instant START = Instant.parse("2026-11-22T21:00:00Z");

    @AutoClose
    private final ProbeEngine engine = ProbeEngine.start(
            new ProbeSettings(
                    8, "outrider/test", () -> null, _ -> true, new NodeName("cedar"), OutboundAddressPolicy.ANY),
            (_, _) -> Duration.ofMinutes(1),
            _ -> {});

    private final List<Backend> asked = new ArrayList<>();
    private Registry registry = Registry.EMPTY;
    private final RedisPrimaryReplicaMixDetector detector =
            new RedisPrimaryReplicaMixDetector(() -> registry, this::ask);

    @TempDir
    Path directory;

    private CompletionStage<ProbeResult> ask(Backend backend) {
        asked.add(backend);
        return CompletableFuture.completedFuture(
                engine.probeOnce(backend).toCompletableFuture().join());
    }

    private void write(String name, String keys, int first, int second) throws ConfigurationException {
        ConfigurationFiles files = new ConfigurationFiles(directory)
                .with(
                        "services.yaml",
                        "version: 1",
                        "defaults: {check: {timeout: 30s, interval: 30s}}",
                        "tcp: {%s: {%s, backends: ['127.0.0.1:%d', '127.0.0.1:%d']}}"
                                .formatted(name, keys, first, second));
        registry = files.read().registry(files.read().settings());
        detector.follow();
    }

    private List<Cause> afterChecks(Duration later) {
        ProbeResult passed = new ProbeResult(
                START.plus(later), new ProbeResult.Timings(0, 0, 0, 0, 0), Optional.empty(), Optional.empty(), 0);
        registry.backends().forEach(backend -> detector.checked(backend, passed));
        return detector.causes(START);
    }

    @Test
    void aPrimaryAndItsReplicaAreNamedWithTheLineThatEndsTheCause() throws IOException, ConfigurationException {
        try (TestingRedis primary = new TestingRedis(directory);
                TestingRedis replica = new TestingRedis(directory, "--replicaof", "127.0.0.1", "" + primary.port())) {
            write("redis-main", "port: 6379", replica.port(), primary.port());
            String line = "primary: 127.0.0.1:" + primary.port();

            assertThat(afterChecks(Duration.ZERO)).singleElement().satisfies(cause -> {
                assertThat(cause.title()).isEqualTo("redis-main sends writes to a Redis replica");
                assertThat(cause.why()).contains(replica.port() + " is a replica");
                assertThat(cause.next()).contains("'" + line + "'", "sentinel");
            });

            write("redis-main", "port: 6379, " + line, replica.port(), primary.port());
            assertThat(afterChecks(Duration.ZERO)).isEmpty();
            assertThat(LikelyRedisPoolDetector.warnings(registry)).isEmpty();
        }
    }

    @Test
    void independentServersAreNoCauseAndAreAskedOnceInFiveMinutes() throws IOException, ConfigurationException {
        try (TestingRedis one = new TestingRedis(directory);
                TestingRedis other = new TestingRedis(directory)) {
            write("cache", "port: 7000, check: {type: redis}", one.port(), other.port());

            for (int second = 0; second <= 300; second += 2) {
                assertThat(afterChecks(Duration.ofSeconds(second))).isEmpty();
            }

            assertThat(asked).hasSize(4);
            assertThat(LikelyRedisPoolDetector.warnings(registry)).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"redis-exporter, 9121, 1", "sessions, 6379, 1", "redistribute, 7000, 0", "postgres, 5432, 0"})
    void backendsThatMayBeAnotherProgramGetNothingAndOneHintIsAWarning(String name, int port, int warnings)
            throws ConfigurationException {
        write(name, "port: " + port, 7001, 7002);

        assertThat(registry.services().values())
                .allMatch(service -> LikelyRedisPoolDetector.askable(service).isEmpty());
        assertThat(LikelyRedisPoolDetector.warnings(registry))
                .hasSize(warnings)
                .allMatch(line -> line.contains("primary: "));
    }
}
