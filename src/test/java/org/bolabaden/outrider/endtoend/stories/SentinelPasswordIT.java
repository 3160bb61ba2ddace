package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.endtoend.rig.Reports.eventually;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.deployment.ManualSection;
import org.bolabaden.outrider.endtoend.rig.Commands;
import org.bolabaden.outrider.endtoend.rig.Daemon;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.InstalledNode;
import org.bolabaden.outrider.endtoend.rig.Installer;
import org.bolabaden.outrider.endtoend.rig.Operator;
import org.bolabaden.outrider.endtoend.rig.YamlFile;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three installed Sentinels refuse a client without the password, and the first node's Outrider follows their failover.
 */
@GuardsOrWrites
@Tag("long")
class SentinelPasswordIT {
    private static final String SECRET = InstalledNode.ETC + "/secrets/redis_password";

    private final Installer installer = new Installer().with("--profiles=edge redis");
    private String password = installer.redisPassword();

    @AutoClose
    private Fleet fleet;

    private FleetNode first;

    @BeforeEach
    void install(@TempDir Path directory) throws IOException {
        fleet = new Fleet(directory, 3).install(installer);
        first = fleet.node(1);
    }

    @Test
    void aNewFleetIsProtectedAndAStolenPasswordStaysOutAfterARestartAndARestore() {
        start();
        assertProtected();
        InstalledNode restored = fleet.node(3).installed();
        String files = "cd '%s'; ".formatted(restored.path(InstalledNode.STATE));
        shell(files
                + "tar -cf backup.tar redis/redis.conf sentinel/sentinel.conf; cp '%s' stolen"
                        .formatted(restored.path(SECRET)));

        changeThePassword();
        for (FleetNode node : fleet.nodes().subList(1, 3)) {
            List<Daemon> programs = Stream.of("redis", "sentinel")
                    .map(node.installed()::program)
                    .toList();
            programs.forEach(Daemon::stop);
            if (node.installed().equals(restored)) {
                assertThat(shell(files
                                + "tar -xpf backup.tar; . bundle/helm-free-deploy/lib/moving.sh; follow_redis_password . stolen '%s'"
                                        .formatted(restored.path(SECRET))))
                        .isEmpty();
            }
            programs.forEach(Daemon::start);
        }
        awaitSentinels();

        for (FleetNode node : fleet.nodes()) {
            assertThat(List.of(6380, 26379))
                    .allSatisfy(port -> assertThat(
                                    shell(client(node, port).replace(password, installer.redisPassword()) + " PING"))
                            .contains("NOAUTH"));
        }
        assertAFailoverKeeps(0);
    }

    @Test
    void theLastStepOfAnUpgradeProtectsAnOlderFleetAndLosesNoWrite() {
        for (FleetNode node : fleet.nodes()) {
            new YamlFile(node.installed().pathOf("sentinel", "/data/sentinel.conf"))
                    .edit(text -> text.replaceAll("requirepass .*\n", ""));
        }
        start();

        List<String> responses = shell("""
                export BOLABADEN_ETC='%s'
                for part in messages settings files secrets node redis; do . '%s'/$part.sh; done
                (settle "$BOLABADEN_ETC/node.env" no && protect_sentinels) >/dev/null &
                while kill -0 $! 2>/dev/null; do echo INCR count; sleep 0.01; done | %s
                wait $! || echo the step has failed
                """.formatted(
                                first.installed().path(InstalledNode.ETC),
                                first.installed().path(InstalledNode.STATE + "/bundle/helm-free-deploy/lib"),
                                client(first, 6379)))
                .lines()
                .toList();

        assertThat(responses).isNotEmpty().allMatch(response -> response.matches("[0-9]+"));
        assertProtected();
        // Open connections stay logged in, so only new ones prove that all logins work.
        fleet.nodes().forEach(node -> node.installed().program("sentinel").restart());
        awaitSentinels();
        assertAFailoverKeeps(responses.size());
    }

    private void changeThePassword() {
        List<String> steps = ManualSection.STOLEN_NODE.steps();
        String said = typeOn(first, steps.getFirst().replace("10.8.0.", "10.99.0.1"));
        password = Operator.printed(said, "^(?:OK\n){21}NEW=(\\w+)");
        fleet.nodes().forEach(node -> typeOn(node, "NEW=" + password + "\n" + steps.getLast()));
    }

    private String typeOn(FleetNode node, String step) {
        return shell(step.replace("sudo ", "")
                .replace(SECRET, node.installed().path(SECRET).toString()));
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
        assertThat(first.outrider().run("lint").text()).contains("no mistake found");
    }

    private void assertAFailoverKeeps(int count) {
        first.installed().program("redis").kill();

        eventually(() ->
                assertThat(shell(client(first, 6379) + " SET after failover")).startsWith("OK"));
        assertThat(shell(client(first, 6379) + " GET count").strip()).isEqualTo(Integer.toString(count));
    }

    private String client(FleetNode node, int port) {
        return "REDISCLI_AUTH=%s redis-cli -h %s -p %d".formatted(password, node.privateAddress(), port);
    }

    private String shell(String script) {
        return Commands.on(fleet, first.name(), List.of("bash", "-c", script)).text();
    }
}
