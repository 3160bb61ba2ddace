package org.bolabaden.outrider.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.endtoend.rig.Daemon;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** "Sanity checklist before I call it done enough", line by line. */
@ExtendWith(SharedCluster.class)
@GuardsOrWrites
class SanityChecklist {
    private final TestCluster stage;

    SanityChecklist(TestCluster stage) {
        this.stage = stage;
    }

    @Test
    void everyNodeReturnsTheSite() {
        stage.awaitWell();

        for (Node node : stage.nodes()) {
            assertThat(stage.get(node, "http", TestCluster.SITE))
                    .as("by " + node)
                    .startsWith("200 ");
            assertThat(stage.get(node, "https", "www." + TestCluster.SITE))
                    .as("by " + node)
                    .startsWith(stage.setUp().statusOfWww() + " ");
        }
        // A node that runs the site serves it from its own backend.
        assertThat(stage.get(stage.node(1), "http", TestCluster.SITE)).endsWith("served by node1");
        assertThat(stage.get(stage.node(2), "http", TestCluster.SITE)).endsWith("served by node2");
    }

    @Test
    void everyNodeReturnsDozzleFromTheNodeThatRunsIt() {
        stage.awaitWell();

        for (Node node : stage.nodes()) {
            assertThat(stage.get(node, "http", TestCluster.DOZZLE))
                    .as("by " + node)
                    .isEqualTo("200 served by node3");
        }
    }

    @Test
    void aKilledContainerIsTakenOutAndTrafficShifts() throws Exception {
        Daemon container = stage.node(1).program("site");

        Outcome outcome = new Scenario(stage, "a container is killed")
                .happens(container::kill)
                .settlesWhen(() -> stage.nodes().stream()
                                .allMatch(node -> stage.verdict(
                                                node, stage.node(1).backendAt(Node.SITE))
                                        .equals("down"))
                        && stage.get(stage.node(1), "http", TestCluster.SITE).endsWith("served by node2"))
                .repaired(container::start);

        outcome.lostNothingOf(TestCluster.SITE, TestCluster.DOZZLE);
    }

    @Test
    @Tag("long")
    void stoppingTheRegistrySyncIsNoOutage() throws Exception {
        Daemon container = stage.node(2).program("site");
        Node restarted = stage.node(3);

        new Scenario(stage, "services.yaml stops syncing; a sidecar is restarted and a container killed meanwhile")
                .happens(() -> {
                    stage.sync(false);
                    restarted.sidecar().stop();
                    restarted.startSidecar();
                    container.kill();
                })
                .settlesWhen(() -> stage.nodes().stream()
                        .allMatch(node -> stage.verdict(node, stage.node(2).backendAt(Node.SITE))
                                .equals("down")))
                .repaired(() -> {
                    stage.sync(true);
                    container.start();
                })
                .lostNothingOf(TestCluster.SITE, TestCluster.DOZZLE);
    }

    @Test
    void certificatesAreRenewedByDns01WithoutDowntime() throws Exception {
        Map<Node, String> before = new HashMap<>();

        new Scenario(stage, "TLS renewed by DNS-01 on all nodes")
                .happens(() -> {
                    stage.nodes().forEach(node -> before.put(node, stage.certificate(node)));
                    stage.run(stage.node(1), "certificates", "--renew");
                })
                .settlesWhen(() -> stage.nodes().stream().allMatch(node -> isRenewed(node, before.get(node))))
                .repaired(() -> {})
                .neverFailed(TestCluster.SITE, TestCluster.DOZZLE);
    }

    private boolean isRenewed(Node node, String before) {
        String now = stage.certificate(node);
        return before.startsWith("serial=") && now.startsWith("serial=") && !now.equals(before);
    }

    @Test
    void aRestartedRedisPrimaryIsFollowedByTheProxies() throws Exception {
        stage.awaitWell();
        Node old = stage.primary();

        Outcome outcome = new Scenario(stage, "the Redis primary is killed, and comes back when another one is primary")
                .happens(() -> old.program("redis").kill())
                .settlesWhen(() -> {
                    Node next = stage.primary();
                    return next != old
                            && stage.nodes().stream()
                                    .allMatch(node -> node.redisServers(stage).equals(List.of(next.address())));
                })
                .repaired(() -> old.program("redis").start());

        outcome.neverFailed(TestCluster.SITE, TestCluster.DOZZLE);
        // Replication is asynchronous: what was acknowledged in the very moment of the kill may not have left.
        assertThat(outcome.lostWrites()).isLessThanOrEqualTo(1);
        assertThat(outcome.withoutWrites()).isLessThan(Duration.ofSeconds(30));
    }
}
