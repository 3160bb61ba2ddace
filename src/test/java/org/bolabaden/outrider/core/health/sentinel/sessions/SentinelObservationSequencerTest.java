package org.bolabaden.outrider.core.health.sentinel.sessions;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bolabaden.outrider.core.health.sentinel.decision.SentinelObservation;
import org.bolabaden.outrider.core.health.sentinel.replies.Epoch;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelEvent;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelId;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelMasterReply;
import org.bolabaden.outrider.support.names.Endpoint;
import org.junit.jupiter.api.Test;

/** In which order a service gets to know what a sentinel says. */
class SentinelObservationSequencerTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final SentinelId ID = new SentinelId("a".repeat(40));
    private static final SentinelId OTHER = new SentinelId("b".repeat(40));
    private static final Endpoint PLACE = new Endpoint("10.0.0.9", 26_379);
    private static final SentinelMasterReply VIEW =
            new SentinelMasterReply(new Endpoint("10.0.0.1", 6_379), Epoch.ZERO, Set.of());
    private static final SentinelEvent VOTE = new SentinelEvent.VoteForLeader(OTHER, new Epoch(1));

    private final List<SentinelObservation> passed = new ArrayList<>();
    private boolean room = true;
    private final SentinelObservationSequencer sequencer =
            new SentinelObservationSequencer(PLACE, observation -> room && passed.add(observation));

    private boolean viewed(SentinelId id) {
        return sequencer.viewed(NOW, id, VIEW, Map.of());
    }

    private List<String> kinds() {
        return passed.stream()
                .map(observation -> observation.getClass().getSimpleName())
                .toList();
    }

    @Test
    void whatIsPublishedBeforeTheFirstViewComesAfterIt() {
        sequencer.heard(NOW, ID, VOTE);
        assertThat(passed).isEmpty();

        viewed(ID);

        assertThat(kinds()).containsExactly("Viewed", "Heard");
    }

    @Test
    void aLossIsToldOnceAndOnlyOfOneThatWasShown() {
        sequencer.lost(NOW);
        viewed(ID);
        sequencer.lost(NOW);
        sequencer.lost(NOW);

        assertThat(kinds()).containsExactly("Viewed", "Lost");
    }

    @Test
    void whatWasPublishedBeforeALossIsNotToldAfterIt() {
        sequencer.heard(NOW, ID, VOTE);
        sequencer.lost(NOW);
        viewed(ID);

        assertThat(kinds()).containsExactly("Viewed");
    }

    @Test
    void anotherSentinelAtTheSamePlaceMeansThatTheFirstIsLost() {
        viewed(ID);
        viewed(OTHER);

        assertThat(kinds()).containsExactly("Viewed", "Lost", "Viewed");
    }

    @Test
    void aLossThatFindsNoRoomComesBeforeAnythingElse() {
        viewed(ID);
        room = false;
        sequencer.lost(NOW);
        assertThat(viewed(ID)).isFalse();
        room = true;

        assertThat(viewed(ID)).isTrue();

        assertThat(kinds()).containsExactly("Viewed", "Lost", "Viewed");
    }

    @Test
    void aVoteThatFindsNoRoomIsToldWithTheNextView() {
        viewed(ID);
        room = false;
        assertThat(sequencer.heard(NOW, ID, VOTE)).isFalse();
        room = true;

        viewed(ID);

        assertThat(kinds()).containsExactly("Viewed", "Viewed", "Heard");
    }

    @Test
    void noMoreIsHeldThanAFewFailovers() {
        for (int i = 0; i < 10_000; i++) {
            sequencer.heard(NOW, ID, VOTE);
        }

        viewed(ID);

        assertThat(passed).hasSize(257);
    }
}
