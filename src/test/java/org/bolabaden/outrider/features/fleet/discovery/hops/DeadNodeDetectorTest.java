package org.bolabaden.outrider.features.fleet.discovery.hops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.ConnectOutcome;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.PlainPort;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.RunningReachabilityMonitor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** When a node whose Outrider is silent counts as dead. */
@Tag("slow")
class DeadNodeDetectorTest {
    private static final NodeName FAR = new NodeName("far");
    private static final Instant HEARD = Instant.EPOCH;
    private static final PeerContact SILENT = new PeerContact(Set.of(), Map.of(FAR, HEARD));

    private final RunningReachabilityMonitor running = new RunningReachabilityMonitor();
    private final PlainPort edge = new PlainPort();
    private final AtomicInteger changes = new AtomicInteger();

    @AfterEach
    void stop() throws IOException {
        running.close();
        edge.close();
    }

    private DeadNodeDetector knowing(Map<NodeName, Instant> dead) {
        return new DeadNodeDetector(dead, running.edges, InstantSource.system(), changes::incrementAndGet);
    }

    private Map<NodeName, NodeLivenessProbeTarget> targets(boolean hostOnly) {
        return Map.of(FAR, new NodeLivenessProbeTarget(edge.address, hostOnly));
    }

    @Test
    void aSilentNodeWhoseTraefikRefusesIsDeadSinceItWasLastHeardUntilItIsHeardAgain() {
        DeadNodeDetector dead = knowing(Map.of());

        dead.follow(SILENT, targets(false));
        await().until(() -> changes.get() == 1);
        assertThat(dead.all()).isEqualTo(Map.of(FAR, HEARD));

        dead.follow(new PeerContact(Set.of(FAR), Map.of()), targets(false));
        assertThat(dead.all()).isEmpty();
    }

    @Test
    void aNodeThatWasDeadBeforeARestartStaysSoUntilItsTraefikAnswers() throws IOException {
        edge.open();
        DeadNodeDetector dead = knowing(Map.of(FAR, HEARD));

        dead.follow(PeerContact.UNKNOWN, targets(false));
        assertThat(dead.all()).containsKey(FAR);

        dead.follow(SILENT, targets(false));
        await().until(() -> dead.all().isEmpty());
    }

    @Test
    void aRefusalShowsThatANodeWithoutTraefikIsAlive() {
        DeadNodeDetector dead = knowing(Map.of(FAR, HEARD));

        dead.follow(SILENT, targets(true));

        await().until(() -> dead.all().isEmpty());
    }

    @Test
    void oneFailedConnectionIsNoDeathAndIsRepeatedAfterASecond() {
        NodeLivenessProbeTarget target = new NodeLivenessProbeTarget(edge.address, false);
        SilentNodeProbeState doubted =
                new SilentNodeProbeState(HEARD, 0).after(ConnectOutcome.TIMED_OUT, target, Instant.MAX);

        assertThat(doubted.isDead()).isFalse();
        assertThat(doubted.pause()).isEqualTo(Duration.ofSeconds(1));
        assertThat(doubted.after(ConnectOutcome.TIMED_OUT, target, Instant.MAX).isDead())
                .isTrue();
    }
}
