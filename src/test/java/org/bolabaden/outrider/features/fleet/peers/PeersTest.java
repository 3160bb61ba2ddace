package org.bolabaden.outrider.features.fleet.peers;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.drain.Drain;
import org.bolabaden.outrider.core.health.drain.DrainTarget;
import org.bolabaden.outrider.core.health.drain.Drains;
import org.bolabaden.outrider.core.health.drain.LocalDrains;
import org.bolabaden.outrider.support.events.Event;
import org.junit.jupiter.api.Test;

class PeersTest {
    private static final NodeName TWO = new NodeName("node2");
    private static final NodeName THREE = new NodeName("node3");
    private static final Instant NOW = Instant.parse("2026-11-28T10:00:00Z");

    private final Peers both = Peers.NONE.following(urls(TWO, THREE), Map.of(), false, NOW);

    private static Map<NodeName, URI> urls(NodeName... nodes) {
        Map<NodeName, URI> urls = new LinkedHashMap<>();
        List.of(nodes).forEach(node -> urls.put(node, URI.create("http://" + node + ":9180")));
        return urls;
    }

    private static NodeReport draining(NodeName node) {
        Drain drain = new Drain(new DrainTarget.OfNode(node), Optional.empty(), NOW, Optional.empty(), false, node);
        return new NodeReport(
                node,
                "1",
                "abc",
                NOW,
                Optional.empty(),
                0,
                Map.of(),
                LocalDrains.NONE.with(Drains.NONE.with(drain)),
                Map.of(),
                Map.of());
    }

    private static Peers failing(Peers peers, NodeName node, int times) {
        Peers next = peers;
        for (int i = 0; i < times; i++) {
            next = next.failed(node, "refused", NOW.plusSeconds(i));
        }
        return next;
    }

    @Test
    void oneThatAnswersIsUpAtOnceAndOneThatDoesNotIsDownAfterThreeQuestions() {
        Peers up = both.answered(TWO, Optional.of(draining(TWO)), NOW);
        assertThat(up.of(TWO).orElseThrow().up()).isTrue();

        assertThat(failing(up, TWO, 2).of(TWO).orElseThrow().up()).isTrue();
        Peer down = failing(up, TWO, 3).of(TWO).orElseThrow();
        assertThat(down.contact()).isEqualTo(Peer.Contact.DOWN);
        assertThat(down.since()).isEqualTo(NOW.plusSeconds(2));
        assertThat(down.fault()).contains("refused");
    }

    @Test
    void oneThatNeverAnsweredIsGivenTimeToStart() {
        assertThat(failing(both, TWO, 5).of(TWO).orElseThrow().contact()).isEqualTo(Peer.Contact.UNKNOWN);
        assertThat(failing(both, TWO, 6).of(TWO).orElseThrow().contact()).isEqualTo(Peer.Contact.DOWN);
    }

    @Test
    void aDrainHoldsWhileTheNodeThatMadeItIsSilent() {
        Peers up = both.answered(TWO, Optional.of(draining(TWO)), NOW);

        assertThat(failing(up, TWO, 50).made().all()).extracting(Drain::by).containsExactly(TWO);
    }

    @Test
    void anUnchangedResponseChangesNothingButWhenItCame() {
        Peers up = both.answered(TWO, Optional.of(draining(TWO)), NOW);
        Peers later = up.answered(TWO, Optional.empty(), NOW.plusSeconds(2));

        assertThat(later.made()).isEqualTo(up.made());
        assertThat(later.of(TWO).orElseThrow().heard()).contains(NOW.plusSeconds(2));
        assertThat(later.of(TWO).orElseThrow().since()).isEqualTo(NOW);
    }

    @Test
    void whatWasSaidToAnEarlierProcessHoldsUntilItIsHeardAnew() {
        Peers restarted = Peers.NONE.following(urls(TWO), Map.of(TWO, draining(TWO)), false, NOW);
        assertThat(restarted.made().all()).hasSize(1);
        assertThat(restarted.isKnown(TWO)).isFalse();

        NodeReport over = new NodeReport(
                TWO, "1", "abc", NOW, Optional.empty(), 0, Map.of(), LocalDrains.NONE, Map.of(), Map.of());
        Peers heard = restarted.answered(TWO, Optional.of(over), NOW);
        assertThat(heard.made().isEmpty()).isTrue();
        assertThat(heard.isKnown(TWO)).isTrue();
    }

    @Test
    void oneThatIsNoPeerAnyMoreIsForgotten() {
        Peers up = both.answered(TWO, Optional.of(draining(TWO)), NOW);

        Peers less = up.following(urls(THREE), Map.of(), false, NOW);

        assertThat(less.all()).extracting(Peer::node).containsExactly(THREE);
        assertThat(less.made().isEmpty()).isTrue();
        assertThat(less.answered(TWO, Optional.of(draining(TWO)), NOW).all()).hasSize(1);
    }

    private static NodeReport seeing(NodeName node, Map<NodeName, Boolean> sees) {
        return new NodeReport(node, "1", "abc", NOW, Optional.empty(), 0, Map.of(), LocalDrains.NONE, Map.of(), sees);
    }

    @Test
    void aNodeIsLostWhenAMajorityOfAllDoesNotReachIt() {
        Peers alone = failing(both.answered(THREE, Optional.of(seeing(THREE, Map.of(TWO, true))), NOW), TWO, 9);
        assertThat(alone.lost(new NodeName("node1")))
                .as("the other one reaches it")
                .isEmpty();

        Peers agreed = alone.answered(THREE, Optional.of(seeing(THREE, Map.of(TWO, false))), NOW);
        assertThat(agreed.lost(new NodeName("node1"))).containsExactly(Map.entry(TWO, NOW.plusSeconds(5)));

        assertThat(failing(agreed, THREE, 3).lost(new NodeName("node1")))
                .as("whoever reaches nobody is no majority")
                .isEmpty();
        Peers back = agreed.answered(TWO, Optional.empty(), NOW);
        assertThat(back.lost(new NodeName("node1"))).isEmpty();
    }

    @Test
    void comingAndGoingIsToldOnce() {
        Peers up = both.answered(TWO, Optional.empty(), NOW);
        assertThat(PeerEvents.between(both, up, Drains.NONE, NOW))
                .extracting(Event::name)
                .containsExactly("peer_up");
        assertThat(PeerEvents.between(up, failing(up, TWO, 2), Drains.NONE, NOW))
                .isEmpty();

        Peers down = failing(up, TWO, 3);
        assertThat(PeerEvents.between(failing(up, TWO, 2), down, Drains.NONE, NOW))
                .singleElement()
                .satisfies(event -> assertThat(event.name()).isEqualTo("peer_down"))
                .satisfies(event -> assertThat(event.reason().orElseThrow()).contains("node2", "refused"));
        assertThat(PeerEvents.between(down, failing(down, TWO, 5), Drains.NONE, NOW))
                .isEmpty();
    }

    private static final Peers BY_STORE = Peers.NONE.following(urls(TWO, THREE), Map.of(), true, NOW);

    @Test
    void throughAStoreOneIsDownWhenItsKeyIsMissingTwiceAndDownIsLostWhenTheLivingAreTheMajority() {
        Map<NodeName, StoredPeerState> bothHere = Map.of(
                TWO, new StoredPeerState.Changed(draining(TWO)), THREE, new StoredPeerState.Changed(draining(THREE)));
        Map<NodeName, StoredPeerState> oneGone =
                Map.of(TWO, new StoredPeerState.Same(), THREE, new StoredPeerState.Absent());
        Peers all = BY_STORE.heard(bothHere, NOW);
        assertThat(all.alive()).containsExactlyInAnyOrder(TWO, THREE);

        Peers once = all.heard(oneGone, NOW.plusSeconds(2));
        assertThat(once.alive()).contains(THREE);
        Peers twice = once.heard(oneGone, NOW.plusSeconds(4));

        assertThat(twice.alive()).containsExactly(TWO);
        assertThat(twice.lost(new NodeName("node1"))).containsExactly(Map.entry(THREE, NOW.plusSeconds(4)));
        assertThat(twice.made().all()).as("its drains hold").hasSize(2);
        Map<NodeName, StoredPeerState> none = Map.of(TWO, new StoredPeerState.Absent());
        assertThat(twice.heard(none, NOW).heard(none, NOW).lost(new NodeName("node1")))
                .as("two of three are silent: it may be us")
                .isEmpty();
    }

    @Test
    void whileTheStoreIsOutOfReachNobodyIsDownAndDrainsHold() {
        Peers all = BY_STORE.heard(Map.of(TWO, new StoredPeerState.Changed(draining(TWO))), NOW);

        Peers blind = all.unknown("refused", NOW.plusSeconds(9));

        assertThat(blind.all()).extracting(Peer::contact).containsExactly(Peer.Contact.UNKNOWN, Peer.Contact.UNKNOWN);
        assertThat(blind.alive()).isEmpty();
        assertThat(blind.lost(new NodeName("node1"))).isEmpty();
        assertThat(blind.made().all()).hasSize(1);
        assertThat(PeerEvents.between(all, blind, Drains.NONE, NOW)).isEmpty();
        assertThat(PeerEvents.between(
                        blind, blind.heard(Map.of(TWO, new StoredPeerState.Same()), NOW), Drains.NONE, NOW))
                .as("a store that is back is one event, not one for each peer")
                .isEmpty();
    }

    @Test
    void onlyAnUnchangedResponseOfAPeerThatWasUpLeavesThePeersAsBefore() {
        Instant later = NOW.plusSeconds(2);
        Peers up = both.answered(TWO, Optional.empty(), NOW);
        Peers missed = failing(up, TWO, 1);

        assertThat(up.answered(TWO, Optional.empty(), later).areAsBefore(up)).isTrue();
        assertThat(up.areAsBefore(both)).isFalse();
        assertThat(up.answered(TWO, Optional.of(draining(TWO)), later).areAsBefore(up))
                .isFalse();
        assertThat(missed.areAsBefore(up)).isFalse();
        assertThat(missed.answered(TWO, Optional.empty(), later).areAsBefore(missed))
                .isFalse();
        assertThat(up.following(urls(TWO), Map.of(), false, later).areAsBefore(up))
                .isFalse();
    }
}
