package org.bolabaden.outrider.features.outputs.render;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.settings.LoadBalancingSettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.haproxy.HaproxyMetrics;
import org.bolabaden.outrider.core.health.drain.Drains;
import org.bolabaden.outrider.core.health.sentinel.decision.Primary;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict.Status;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.PlanInput;
import org.bolabaden.outrider.core.plan.Planner;
import org.bolabaden.outrider.features.outputs.OutputUpdaterFactory;
import org.bolabaden.outrider.features.outputs.traefik.LiveRouterPlanner;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutputUpdateLoopTest {
    @TempDir
    Path directory;

    private NodeSettings settings;
    private Registry registry;

    @AutoClose
    private OutputUpdateLoop stage;

    @BeforeEach
    void aFileOfWhoIsReady() throws Exception {
        Files.writeString(directory.resolve("watcher.yaml"), """
                node: node9
                state_dir: state
                templates: [{input: ready.tmpl, output: ready.txt}]
                """);
        Files.writeString(
                directory.resolve("ready.tmpl"),
                "{#for s in tcp}{s.name}:{#for v in s.servers}{#if v.up} {v.node}{/if}{/for};{/for}");
        Files.writeString(directory.resolve("services.yaml"), """
                version: 1
                tcp:
                  redis: {port: 6379, primary: role, backends: [{host: node1, port: 1}, {host: node2, port: 1}]}
                  web: {port: 80, balance: roundrobin, backends: [{host: node1, port: 2}, {host: node2, port: 2}]}
                """);
        ConfigurationDirectory configDirectory = new ConfigurationDirectory(directory, Map.of());
        settings = configDirectory.settings();
        registry = configDirectory.registry(settings);
        SimpleMeterRegistry meters = new SimpleMeterRegistry();
        LiveRouterPlanner routerPlanner = LiveRouterPlanner.readOnce(settings, Registry.EMPTY);
        stage = new OutputUpdateLoop(
                OutputUpdaterFactory.outputs(
                        settings,
                        Optional.empty(),
                        () -> stage.renderSoon(),
                        event -> {},
                        new RenderMetrics(meters),
                        new HaproxyMetrics(meters, plan -> {}),
                        routerPlanner),
                event -> {},
                plan -> {},
                delivered -> {},
                routerPlanner);
        stage.start();
    }

    private void submit(String primary, String up) {
        List<Backend> backends = registry.backends();
        Map<BackendId, BackendVerdict> verdicts = new java.util.HashMap<>();
        backends.forEach(backend -> verdicts.put(
                backend.id(),
                new BackendVerdict(
                        backend.id().service().value().equals("redis")
                                        || up.contains(backend.node().value())
                                ? Status.UP
                                : Status.DOWN,
                        Instant.EPOCH,
                        "test",
                        Optional.empty())));
        BackendId one = backends.stream()
                .map(Backend::id)
                .filter(id -> id.toString().startsWith("redis/" + primary))
                .findFirst()
                .orElseThrow();
        Primary offered = new Primary.Offered(one, Instant.EPOCH, Optional.empty(), "test");
        Plan plan = Planner.plan(
                        1,
                        PlanInput.judged(
                                registry,
                                LoadBalancingSettings.DEFAULT,
                                verdicts,
                                Map.of(new ServiceName("redis"), offered),
                                Drains.NONE,
                                Instant.EPOCH))
                .plan();
        stage.submit(new OutputUpdateLoop.Input(settings, registry.version(), plan, false, false));
    }

    private void awaitFile(Duration within, String content) {
        Path file = directory.resolve("ready.txt");
        Awaitility.await()
                .atMost(within)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> Files.exists(file) && Files.readString(file).equals(content));
    }

    @Test
    void aPrimaryThatMovesIsInTheFileAtOnceAndVerdictsWaitTheirTime() throws Exception {
        submit("node1", "node1 node2");
        awaitFile(Duration.ofSeconds(10), "redis: node1;web: node1 node2;");
        long written = System.nanoTime();

        submit("node2", "node1 node2");
        awaitFile(Duration.ofMillis(1_500), "redis: node2;web: node1 node2;");

        submit("node2", "node1");
        awaitFile(Duration.ofSeconds(10), "redis: node2;web: node1;");
        assertThat(System.nanoTime() - written)
                .isGreaterThan(RenderSchedule.BETWEEN_REWRITES.minusMillis(50).toNanos());
    }
}
