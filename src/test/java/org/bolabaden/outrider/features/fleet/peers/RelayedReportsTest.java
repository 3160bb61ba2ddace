package org.bolabaden.outrider.features.fleet.peers;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.drain.LocalDrains;
import org.junit.jupiter.api.Test;

/** This node reaches node2 and not node3. */
class RelayedReportsTest {
    private static final NodeName TWO = new NodeName("node2");
    private static final NodeName THREE = new NodeName("node3");
    private static final Instant NOW = Instant.parse("2026-11-28T10:00:00Z");

    private final Peers whole = Peers.NONE
            .following(Map.of(TWO, URI.create("http://node2"), THREE, URI.create("http://node3")), Map.of(), false, NOW)
            .answered(TWO, report(TWO, "a", Map.of(THREE, true)), NOW)
            .answered(THREE, report(THREE, "a", Map.of(TWO, true)), NOW);
    private final Peers relayed = failing(
            failing(whole, THREE, 1).relayed(THREE, TWO, report(THREE, "b", Map.of(TWO, true)), NOW), THREE, 10);

    private static Optional<NodeReport> report(NodeName node, String registry, Map<NodeName, Boolean> sees) {
        return Optional.of(new NodeReport(
                node, "1", registry, NOW, Optional.empty(), 0, Map.of(), LocalDrains.NONE, Map.of(), sees));
    }

    private static Peers failing(Peers peers, NodeName node, int times) {
        return times == 0 ? peers : failing(peers.failed(node, "timeout", NOW).withoutLostRelays(NOW), node, times - 1);
    }

    private static Peer three(Peers peers) {
        return peers.of(THREE).orElseThrow();
    }

    @Test
    void anotherPeerIsAskedFromTheFirstFailureOnIfItSaysThatItReachesTheNode() {
        assertThat(whole.relays()).isEmpty();
        assertThat(failing(whole, THREE, 1).relays()).isEqualTo(Map.of(THREE, TWO));
        assertThat(failing(whole.answered(TWO, report(TWO, "a", Map.of(THREE, false)), NOW), THREE, 1)
                        .relays())
                .isEmpty();
    }

    @Test
    void aNodeThatIsHeardByWayOfAnotherIsAliveAndItsReportCounts() {
        assertThat(relayed.alive()).contains(THREE);
        assertThat(three(relayed).heardOnlyBy()).contains(TWO);
        assertThat(three(relayed).lastReport().map(NodeReport::registry)).contains("b");
    }

    @Test
    void itIsDownAsSoonAsTheOtherPeerLosesItOrIsLost() {
        assertThat(three(relayed.unrelayed(THREE, NOW)).contact()).isEqualTo(Peer.Contact.DOWN);
        assertThat(three(failing(relayed, TWO, 3)).contact()).isEqualTo(Peer.Contact.DOWN);
    }

    @Test
    void aWrongResponseIsNoMissingLinkAndNoOtherPeerCoversItUp() {
        Peers wrong = relayed.answeredWrongly(THREE, "it is the sidecar of node4", NOW);

        assertThat(wrong.relays()).isEmpty();
        assertThat(three(wrong.relayed(THREE, TWO, Optional.empty(), NOW)).contact())
                .isEqualTo(Peer.Contact.DOWN);
    }

    @Test
    void aReportThatComesByTheOtherPeerAfterTheNodesOwnResponseIsDropped() {
        Peers mended = relayed.answered(THREE, report(THREE, "c", Map.of()), NOW)
                .relayed(THREE, TWO, report(THREE, "b", Map.of()), NOW);

        assertThat(three(mended).lastReport().map(NodeReport::registry)).contains("c");
        assertThat(three(mended).heardOnlyBy()).isEmpty();
        assertThat(mended.relays()).isEmpty();
    }
}
