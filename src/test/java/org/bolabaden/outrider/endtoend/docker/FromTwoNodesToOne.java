package org.bolabaden.outrider.endtoend.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import org.bolabaden.outrider.deployment.ManualSection;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * A fleet of two loses the node that has Redis' primary. Its Sentinels have no majority then, so they elect no other.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Order(0)
class FromTwoNodesToOne {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static Nodes nodes;
    private static DockerHost survivor;

    @BeforeAll
    static void threeNodes() throws IOException {
        nodes = new Nodes();
        survivor = nodes.node(1);
        nodes.awaitWell();
    }

    @AfterAll
    static void down() throws IOException {
        nodes.close();
    }

    private static void awaitWrite(String value) {
        await().atMost(TIMEOUT).until(() -> nodes.redis(survivor, "SET last " + value), said -> said.contains("OK"));
    }

    private static void movePrimaryTo(DockerHost other) {
        await().atMost(TIMEOUT).until(() -> survivor.run("outrider status").exit() == 0);
        nodes.reader().type(survivor, "outrider drain node1 --move-primary --force --for 1m 2>&1");
        survivor.sh("outrider undrain node1");
        await().atMost(TIMEOUT).until(() -> nodes.redis(survivor, "ROLE"), role -> role.contains(survivor.address()));
        assertThat(survivor.sh("REDISCLI_AUTH=$(cat /etc/bolabaden/secrets/redis_password)"
                        + " redis-cli -h 10.8.0.1 -p 26379 sentinel get-master-addr-by-name redis-main"))
                .contains(other.address());
    }

    private static void remove(DockerHost node) {
        assertThat(nodes.reader().type(survivor, "sudo outrider node remove " + node.name() + " 2>&1"))
                .contains("is removed");
    }

    @Test
    @Order(1)
    void aLivingPrimaryIsMovedAndTheLastRedisTakesWrites() throws IOException {
        remove(nodes.node(3));
        movePrimaryTo(nodes.node(2));
        awaitWrite("before");

        remove(nodes.node(2));

        assertThat(nodes.redis(survivor, "GET last")).contains("before");
        awaitWrite("alone");
    }

    @Test
    @Order(2)
    void aDeadPrimaryIsRemovedAfterTheRunbook() throws IOException {
        DockerHost other = nodes.node(2);
        nodes.add(other);
        movePrimaryTo(other);
        nodes.reader().type(other, ManualSection.BACKUP.steps().getFirst());
        other.crash();
        await().atMost(TIMEOUT).until(() -> survivor.run("outrider peers").exit() == 1);
        assertThat(nodes.reader()
                        .tries(survivor, "sudo outrider node remove node2 2>&1")
                        .said())
                .contains("still has Redis' primary");

        // The manual's survivor is node2.
        String runbook = ManualSection.ONE_NODE_LEFT
                .steps()
                .getLast()
                .replace(other.address(), survivor.address())
                .replace("node1", "node2");
        nodes.reader().type(survivor, ManualSection.REDIS_FUNCTIONS.steps().getFirst() + "\n" + runbook);

        await().atMost(TIMEOUT).until(() -> nodes.redis(survivor, "GET last"), said -> said.contains("alone"));
        awaitWrite("again");
        assertThat(survivor.sh("cat /etc/bolabaden/services.yaml")).doesNotContain("node2", other.address());
    }

    /** The backup is of the time when that node had the primary. */
    @Test
    @Order(3)
    void theRemovedNodeIsRestoredAsAReplicaWithTheNewerData() {
        DockerHost spare = nodes.hosts().up(4, "spare.example.org");

        nodes.reader().type(survivor, ManualSection.RESTORE.steps().getFirst() + " 2>&1");

        await().atMost(TIMEOUT).until(() -> nodes.redis(survivor, "ROLE"), role -> role.contains(spare.address()));
        await().atMost(TIMEOUT).until(() -> nodes.redis(spare, "GET last"), said -> said.contains("again"));
        assertThat(nodes.redis(survivor, "GET last")).contains("again");
        awaitWrite("restored");
    }
}
