package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.endtoend.rig.Reports.eventually;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.bolabaden.outrider.endtoend.rig.Commands;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.InstalledNode;
import org.bolabaden.outrider.endtoend.rig.Installer;
import org.bolabaden.outrider.endtoend.rig.YamlFile;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three installed Sentinels refuse a client without the password, and the first node's Outrider follows their failover. */
@GuardsOrWrites
class SentinelPasswordIT {
    private static final String STEP = InstalledNode.STATE + "/bundle/helm-free-deploy/protect-sentinels.sh";

    private final Installer installer = new Installer().with("--profiles=edge redis");
    private Fleet fleet;
    private FleetNode first;

    @BeforeEach
    void install(@TempDir Path directory) throws IOException {
        fleet = new Fleet(directory, 3).install(installer);
        first = fleet.node(1);
    }

    @AfterEach
    void down() {
        if (fleet != null) {
            fleet.close();
        }
    }

    @Test
    void aNewFleetIsProtected() {
        start();

        assertProtected();
        assertAFailoverKeeps(0);
    }

    @Test
    void theStepThatLintNamesProtectsAnOlderFleetAndLosesNoWrite() {
        for (FleetNode node : fleet.nodes()) {
            new YamlFile(node.installed().pathOf("sentinel", "/data/sentinel.conf"))
                    .edit(text -> text.replaceAll("requirepass .*\n", ""));
        }
        start();
        assertThat(first.outrider().run("lint").text()).contains("sudo " + STEP);

        List<String> answers = shell("""
                BOLABADEN_ETC='%s' '%s' >/dev/null &
                while kill -0 $! 2>/dev/null; do echo INCR count; sleep 0.01; done | %s
                wait $! || echo the step has failed
                """.formatted(
                                first.installed().path(InstalledNode.ETC),
                                first.installed().path(STEP),
                                client(first, 6379)))
                .lines()
                .toList();

        assertThat(answers).isNotEmpty().allMatch(answer -> answer.matches("[0-9]+"));
        assertProtected();
        // Open connections stay logged in, so only new ones prove that all logins work.
        fleet.nodes().forEach(node -> node.installed().program("sentinel").restart());
        awaitSentinels();
        assertAFailoverKeeps(answers.size());
    }

    private void start() {
        fleet.nodes().forEach(node -> node.installed().program("redis").start());
        fleet.nodes().forEach(node -> node.installed().program("sentinel").start());
        first.outrider().start();
        first.haproxy().start();
        eventually(() -> assertThat(shell(client(first, 6379) + " SET count 0")).startsWith("OK"));
        awaitSentinels();
    }

    private void awaitSentinels() {
        for (FleetNode node : fleet.nodes()) {
            String ask = client(node, 26379) + " SENTINEL ";
            eventually(() -> assertThat(shell(ask + "CKQUORUM redis-main; " + ask + "REPLICAS redis-main"))
                    .containsSubsequence("OK 3 usable", "master-link-status\nok", "master-link-status\nok"));
        }
    }

    private void assertProtected() {
        for (FleetNode node : fleet.nodes()) {
            assertThat(shell("redis-cli -h " + node.privateAddress() + " -p 26379 SENTINEL FAILOVER redis-main"))
                    .contains("NOAUTH");
        }
        assertThat(first.outrider().run("lint").text())
                .contains("no mistake found")
                .doesNotContain(STEP);
    }

    private void assertAFailoverKeeps(int count) {
        first.installed().program("redis").kill();

        eventually(() ->
                assertThat(shell(client(first, 6379) + " SET after failover")).startsWith("OK"));
        assertThat(shell(client(first, 6379) + " GET count").strip()).isEqualTo(Integer.toString(count));
    }

    private String client(FleetNode node, int port) {
        return "REDISCLI_AUTH=%s redis-cli -h %s -p %d"
                .formatted(installer.redisPassword(), node.privateAddress(), port);
    }

    private String shell(String script) {
        return Commands.on(fleet, first.name(), List.of("bash", "-c", script)).text();
    }
}
