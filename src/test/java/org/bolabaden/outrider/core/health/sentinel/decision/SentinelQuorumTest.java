package org.bolabaden.outrider.core.health.sentinel.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.core.health.sentinel.decision.FailoverFixture.OLD;
import static org.bolabaden.outrider.core.health.sentinel.decision.FailoverFixture.others;
import static org.bolabaden.outrider.core.health.sentinel.decision.FailoverFixture.place;
import static org.bolabaden.outrider.core.health.sentinel.decision.FailoverFixture.sentinel;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bolabaden.outrider.core.health.sentinel.replies.Epoch;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelEvent;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelId;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelMasterReply;
import org.bolabaden.outrider.support.names.Endpoint;
import org.junit.jupiter.api.Test;

class SentinelQuorumTest {
    private static final List<Endpoint> THREE = places(3);
    private static final SentinelMasterReply VIEW = new SentinelMasterReply(OLD, new Epoch(1), Set.of());
    private static final Endpoint ALIAS = new Endpoint("alias", 26379);

    private static List<Endpoint> places(int count) {
        return IntStream.rangeClosed(1, count).mapToObj(FailoverFixture::place).toList();
    }

    private static Sentinel at(Endpoint address, Map<SentinelId, Endpoint> others) {
        return Sentinel.first(new SentinelObservation.Viewed(Instant.EPOCH, sentinel(1), address, VIEW, others));
    }

    private static Map<SentinelId, Sentinel> heard(int count, int... numbers) {
        return IntStream.of(numbers)
                .boxed()
                .collect(Collectors.toMap(FailoverFixture::sentinel, i -> at(place(i), others(i, count))));
    }

    private static Map<SentinelId, Endpoint> byAddress(int number, int count) {
        Map<SentinelId, Endpoint> others = new HashMap<>(others(number, count));
        others.replaceAll((id, name) -> new Endpoint("10.0.0." + name.host().charAt("sentinel".length()), 26379));
        return others;
    }

    private static SentinelQuorum roster(Map<SentinelId, Sentinel> heard, Map<Endpoint, SentinelId> met) {
        return SentinelQuorum.of(THREE, heard, met, SentinelQuorum.NONE);
    }

    @Test
    void theConfiguredCountWhetherTheyAreHeardOrNot() {
        SentinelQuorum quorum = roster(Map.of(), Map.of());

        assertThat(quorum.size()).isEqualTo(3);
        assertThat(quorum.majority()).isEqualTo(2);
        assertThat(quorum.members()).isEmpty();
    }

    @Test
    void oneThatMoreThanHalfOfTheConfiguredKnowCountsToo() {
        assertThat(roster(heard(4, 1), Map.of()).size()).isEqualTo(3);
        assertThat(roster(heard(4, 1, 2), Map.of()).size()).isEqualTo(4);
    }

    @Test
    void oneThatTheOthersKnowIsHeardWhereTheyKnowIt() {
        Map<SentinelId, Sentinel> heard = new HashMap<>(heard(4, 1, 2, 3));
        heard.put(sentinel(4), at(place(4), others(4, 4)));
        assertThat(roster(heard, Map.of()).members()).contains(sentinel(4));

        heard.put(sentinel(4), at(new Endpoint("rogue", 26379), others(4, 4)));
        assertThat(roster(heard, Map.of()).members()).doesNotContain(sentinel(4));
    }

    @Test
    void aSingleRogueCannotInventAllies() {
        Map<SentinelId, Sentinel> heard = new HashMap<>(heard(3, 1, 2));
        heard.put(sentinel(3), at(place(3), others(3, 103)));

        assertThat(roster(heard, Map.of()).size()).isEqualTo(3);
    }

    @Test
    void oneThatIsKnownByAddressAndConfiguredByNameCountsOnceWhenItIsDown() {
        Map<SentinelId, Sentinel> heard = Map.of(
                sentinel(1), at(place(1), byAddress(1, 3)),
                sentinel(2), at(place(2), byAddress(2, 3)));

        assertThat(roster(heard, Map.of()).size()).isEqualTo(3);
        assertThat(roster(heard, Map.of(place(3), sentinel(3))).size()).isEqualTo(3);
    }

    @Test
    void oneThatIsConfiguredUnderTwoNamesCountsOnceWhenBothWereMet() {
        List<Endpoint> four = List.of(place(1), place(2), place(3), ALIAS);

        SentinelQuorum quorum =
                SentinelQuorum.of(four, heard(3, 1, 2, 3), Map.of(ALIAS, sentinel(1)), SentinelQuorum.NONE);

        assertThat(quorum.size()).isEqualTo(3);
    }

    @Test
    void twoNamesOfOneSentinelDoNotHideThoseThatAreNotConfigured() {
        List<Endpoint> four = List.of(place(1), place(2), place(3), ALIAS);

        SentinelQuorum quorum =
                SentinelQuorum.of(four, heard(5, 1, 2), Map.of(ALIAS, sentinel(1)), SentinelQuorum.NONE);

        assertThat(quorum.size()).isEqualTo(5);
    }

    @Test
    void whoWasKnownCountsStillWhenTheConfiguredOnesAreNotHeard() {
        SentinelQuorum before = roster(heard(5, 1, 2, 3), Map.of());
        Map<Endpoint, SentinelId> met = Map.of(place(1), sentinel(1), place(2), sentinel(2), place(3), sentinel(3));

        assertThat(SentinelQuorum.of(THREE, heard(5, 1, 4), met, before).size()).isEqualTo(5);
        assertThat(SentinelQuorum.of(THREE, heard(5, 1, 4), met, before).members())
                .contains(sentinel(4));
    }

    @Test
    void whoIsNotKnownAnyMoreToMoreThanHalfOfTheConfiguredCountsNoMore() {
        SentinelQuorum before = roster(heard(5, 1, 2, 3), Map.of());

        assertThat(SentinelQuorum.of(THREE, heard(3, 1, 2, 3), Map.of(), before).size())
                .isEqualTo(3);
    }

    @Test
    void aPlaceThatIsNotConfiguredAnyMoreIsForgotten() {
        SentinelQuorum quorum = roster(heard(3, 1, 2, 3), Map.of(place(9), sentinel(9)));

        assertThat(quorum.size()).isEqualTo(3);
    }

    @Test
    void oneUnderTwoNamesHasOneVoiceUntilItsOwnConnectionIsLost() {
        FailoverFixture scene = FailoverFixture.calm();
        scene.says(1, ALIAS, FailoverFixture.NEW, 2, others(1, 3));
        assertThat(scene.follower().heard().get(sentinel(1)).reply().address()).isEqualTo(OLD);

        scene.then(new SentinelObservation.Lost(scene.now(), sentinel(1), ALIAS));
        assertThat(scene.follower().heard()).containsKey(sentinel(1));
    }

    @Test
    void whoSpeaksForAnotherFromAPlaceOfItsOwnIsNotHeard() {
        Endpoint rogue = new Endpoint("rogue", 26379);
        FailoverFixture scene = FailoverFixture.calm()
                .master(FailoverFixture.NEW)
                .says(3, FailoverFixture.NEW, 9, Map.of(sentinel(1), rogue, sentinel(2), place(2)))
                .says(1, rogue, FailoverFixture.NEW, 9, Map.of());
        scene.then(new SentinelObservation.Heard(scene.now(), sentinel(1), rogue, new SentinelEvent.Tilt(true)));

        assertThat(scene.offered()).contains(OLD);
        assertThat(scene.follower().heard().get(sentinel(1)).tilt()).isEmpty();
    }

    @Test
    void whoSpeaksForALeaderThatIsNotHeardIsNotBelieved() {
        Endpoint rogue = new Endpoint("rogue", 26379);
        FailoverFixture scene =
                FailoverFixture.calm().votes(2, 1, 2).votes(3, 1, 2).loses(1).says(1, rogue, OLD, 1, Map.of());
        for (SentinelEvent event : List.of(
                new SentinelEvent.NewEpoch(new Epoch(2)),
                new SentinelEvent.TryFailover(FailoverFixture.MASTER),
                new SentinelEvent.SelectedReplica(FailoverFixture.MASTER, FailoverFixture.OTHER))) {
            scene.then(new SentinelObservation.Heard(scene.now(), sentinel(1), rogue, event));
        }

        assertThat(scene.master(FailoverFixture.OTHER).offered()).contains(OLD);
    }

    @Test
    void whoSpokeForAnotherFirstGivesWayToTheOneAtItsPlace() {
        Endpoint rogue = new Endpoint("rogue", 26379);
        FailoverFixture scene = FailoverFixture.fresh()
                .says(1, rogue, FailoverFixture.NEW, 9, Map.of())
                .names(1, OLD, 1);

        assertThat(scene.follower().heard().get(sentinel(1)).reply().address()).isEqualTo(OLD);
    }

    @Test
    void whomOnlyThoseThatAreNotConfiguredKnowDoesNotCount() {
        Map<SentinelId, Sentinel> heard = new HashMap<>(heard(3, 1));
        heard.put(sentinel(4), at(place(4), others(4, 6)));
        heard.put(sentinel(5), at(place(5), others(5, 6)));

        assertThat(roster(heard, Map.of()).named()).isEmpty();
        assertThat(roster(heard, Map.of()).members()).containsExactly(sentinel(1));
    }

    @Test
    void whoWasKnownCountsUntilMoreThanHalfOfTheConfiguredSayOtherwise() {
        SentinelQuorum before = roster(heard(5, 1, 2, 3), Map.of());
        Map<Endpoint, SentinelId> met = Map.of(place(1), sentinel(1), place(2), sentinel(2), place(3), sentinel(3));
        Map<SentinelId, Sentinel> one = Map.of(
                sentinel(1), at(place(1), others(1, 5)),
                sentinel(2), at(place(2), others(2, 3)));
        Map<SentinelId, Sentinel> two = Map.of(
                sentinel(1), at(place(1), others(1, 3)),
                sentinel(2), at(place(2), others(2, 3)));

        assertThat(SentinelQuorum.of(THREE, one, met, before).size()).isEqualTo(5);
        assertThat(SentinelQuorum.of(THREE, two, met, before).size()).isEqualTo(3);
    }
}
