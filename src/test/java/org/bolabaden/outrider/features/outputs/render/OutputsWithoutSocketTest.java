package org.bolabaden.outrider.features.outputs.render;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.settings.LoadBalancingSettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.drain.Drains;
import org.bolabaden.outrider.core.health.sentinel.decision.Primary;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict.Status;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.PlanInput;
import org.bolabaden.outrider.core.plan.Planner;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModelBuilder;
import org.bolabaden.outrider.features.outputs.render.model.TestModels;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When a HAProxy without a runtime socket is reloaded. {@code SeedIT} shows that a real one then follows. */
class OutputsWithoutSocketTest {
    @TempDir
    Path directory;

    private OutputsFixture node;
    private Template template;

    @BeforeEach
    void aLoadedFile() throws Exception {
        node = new OutputsFixture(directory);
        node.carriesStates = true;
        template = node.template(
                "tcp.cfg",
                "{#for s in tcp}{s.name}:{#for v in s.servers}{#if v.up} {v.node}={v.weight}{/if}{/for};{/for}");
        Files.createDirectory(directory.resolve("certificates"));
        Files.writeString(directory.resolve("watcher.yaml"), "node: node9\nhaproxy: {certificate: certificates}");
        plan("node1", "node1:2, node2:2", "");
        node.apply();
        node.reloaded.clear();
    }

    private void plan(String primary, String webBackends, String down) throws Exception {
        Files.writeString(directory.resolve("services.yaml"), """
                tcp:
                  redis: {port: 6379, primary: role, backends: [node1:1, node2:1]}
                  web: {port: 80, balance: roundrobin, backends: [%s]}
                """.formatted(webBackends));
        ConfigurationDirectory configDirectory = new ConfigurationDirectory(directory, Map.of());
        Registry registry = configDirectory.registry(configDirectory.settings());
        Map<BackendId, BackendVerdict> verdicts = registry.backends().stream()
                .map(Backend::id)
                .collect(Collectors.toMap(
                        id -> id,
                        id -> new BackendVerdict(
                                id.toString().equals(down) ? Status.DOWN : Status.UP,
                                Instant.EPOCH,
                                "test",
                                Optional.empty())));
        BackendId chosen = verdicts.keySet().stream()
                .filter(id -> id.toString().startsWith("redis/" + primary))
                .findFirst()
                .orElseThrow();
        Map<ServiceName, Primary> primaries =
                Map.of(chosen.service(), new Primary.Offered(chosen, Instant.EPOCH, Optional.empty(), "test"));
        Plan plan = Planner.plan(
                        1,
                        PlanInput.judged(
                                registry,
                                LoadBalancingSettings.DEFAULT,
                                verdicts,
                                primaries,
                                Drains.NONE,
                                Instant.EPOCH))
                .plan();
        node.model = TemplateModelBuilder.of("1", registry.version(), configDirectory.settings(), plan, true);
    }

    private int reloadsAfter(int seconds) {
        node.later(Duration.ofSeconds(seconds));
        node.apply();
        return node.reloaded.size();
    }

    @Test
    void aNewPrimaryAndAnEditAreLoadedAtOnce() throws Exception {
        plan("node2", "node1:2, node2:2", "");
        assertThat(reloadsAfter(0)).isEqualTo(1);

        plan("node2", "node3:2", "");
        assertThat(reloadsAfter(0)).isEqualTo(2);
        assertThat(template.output()).hasContent("redis: node2=100;web: node3=100;");
    }

    @Test
    void aReloadThatHaproxyMayHaveMissedWhileLoadingIsRepeatedOnce() throws Exception {
        plan("node2", "node1:2, node2:2", "");

        assertThat(reloadsAfter(0)).isEqualTo(1);
        assertThat(reloadsAfter(1)).isEqualTo(1);
        assertThat(reloadsAfter(1)).isEqualTo(2);
        assertThat(reloadsAfter(60)).isEqualTo(2);
    }

    @Test
    void aVerdictWaitsFiveSecondsAfterTheLastReload() throws Exception {
        plan("node1", "node1:2, node2:2", "web/node1:2");

        assertThat(reloadsAfter(4)).isZero();
        assertThat(reloadsAfter(1)).isEqualTo(1);
        assertThat(template.output()).content().endsWith("web: node2=100;");
    }

    @Test
    void aWeightThatChangesEverySecondReloadsTwiceAMinute() {
        node.model = TestModels.model(1, "web");
        int before = reloadsAfter(60);

        for (int second = 1; second <= 60; second++) {
            node.model = TestModels.model(1 + second, "web");
            reloadsAfter(1);
        }

        assertThat(node.reloaded).hasSize(before + 2);
        assertThat(template.output()).content().contains("=61");
    }

    @Test
    void afterAFailedReloadTheFileKeepsTheNewPrimaryAndIsTriedAgain() throws Exception {
        node.later(Duration.ofMinutes(1));
        node.outcome = new ReloadStrategy.Outcome.Failed("haproxy.service is not active");
        plan("node2", "node1:2, node2:2", "");

        assertThat(node.apply().state()).isEqualTo(OutputStatus.State.PENDING);
        assertThat(template.output()).content().startsWith("redis: node2");

        node.outcome = new ReloadStrategy.Outcome.Live(Duration.ZERO);
        assertThat(reloadsAfter(10)).isEqualTo(2);
        assertThat(node.apply().state()).isEqualTo(OutputStatus.State.LIVE);
    }

    @Test
    void aRestartReloadsOnlyIfHaproxyIsBehindItsFile() throws Exception {
        node.restart();
        assertThat(reloadsAfter(0)).isZero();

        node.carriesStates = false;
        node.apply();
        plan("node2", "node1:2, node2:2", "");
        int before = reloadsAfter(0);
        node.carriesStates = true;
        node.restart();

        assertThat(reloadsAfter(0)).isEqualTo(before + 1);
    }

    @Test
    void aNewCertificateIsLoadedOnce() throws IOException {
        Files.writeString(directory.resolve("certificates/shop.pem"), "renewed");

        assertThat(reloadsAfter(10)).isEqualTo(1);
        assertThat(reloadsAfter(10)).isEqualTo(1);
    }
}
