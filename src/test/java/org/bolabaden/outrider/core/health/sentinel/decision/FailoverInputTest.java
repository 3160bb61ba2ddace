package org.bolabaden.outrider.core.health.sentinel.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.core.health.sentinel.decision.FailoverFixture.NEW;
import static org.bolabaden.outrider.core.health.sentinel.decision.FailoverFixture.OLD;
import static org.bolabaden.outrider.core.health.sentinel.decision.FailoverFixture.START;
import static org.bolabaden.outrider.core.health.sentinel.decision.FailoverFixture.place;
import static org.bolabaden.outrider.core.health.sentinel.decision.FailoverFixture.sentinel;
import static org.bolabaden.outrider.core.health.sentinel.replies.SentinelMasterReply.Flag.SUBJECTIVELY_DOWN;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.health.sentinel.decision.FailoverInput.Named;
import org.bolabaden.outrider.core.health.sentinel.replies.Epoch;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelEvent;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelId;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelMasterReply;
import org.bolabaden.outrider.support.names.Endpoint;
import org.junit.jupiter.api.Test;

/** What three sentinels say together, ten minutes after the start. */
class FailoverInputTest {
    private static final Instant NOW = START.plusSeconds(600);
    private static final Instant LONG_AGO = NOW.minus(FailoverInput.OUTLIER).minusNanos(1);
    private static final Instant LATELY = NOW.minus(FailoverInput.OUTLIER);
    private static final SentinelQuorum ROSTER =
            new SentinelQuorum(Set.of(sentinel(1), sentinel(2), sentinel(3)), 3, Set.of(), Set.of(), Set.of());
    private static final LastPrimaryDecision STANDING =
            LastPrimaryDecision.offering(OLD, new Epoch(1), START, false, "a test says so");

    private final Map<SentinelId, Sentinel> heard = new HashMap<>();

    private FailoverInputTest names(
            int number, Endpoint primary, long epoch, Instant since, SentinelMasterReply.Flag... flags) {
        SentinelMasterReply reply = new SentinelMasterReply(primary, new Epoch(epoch), Set.of(flags));
        heard.put(
                sentinel(number),
                Sentinel.first(
                        new SentinelObservation.Viewed(since, sentinel(number), place(number), reply, Map.of())));
        return this;
    }

    private FailoverInputTest aheadSince(int number, Instant since) {
        Sentinel known = heard.get(sentinel(number));
        heard.put(
                sentinel(number),
                new Sentinel(
                        known.address(),
                        known.others(),
                        known.reply(),
                        known.since(),
                        Optional.of(since),
                        known.clock(),
                        known.votes(),
                        known.attempt(),
                        known.tilt()));
        return this;
    }

    private FailoverInputTest hears(int number, SentinelEvent event) {
        heard.computeIfPresent(sentinel(number), (id, known) -> known.heard(event, FailoverFixture.MASTER, LATELY));
        return this;
    }

    /** The first one began a failover, and the first two voted for it. */
    private FailoverInputTest failover(long epoch) {
        hears(1, new SentinelEvent.NewEpoch(new Epoch(epoch)))
                .hears(1, new SentinelEvent.TryFailover(FailoverFixture.MASTER));
        return votes(1, epoch).votes(2, epoch);
    }

    private FailoverInputTest votes(int number, long epoch) {
        return hears(number, new SentinelEvent.VoteForLeader(sentinel(1), new Epoch(epoch)));
    }

    private FailoverInput input() {
        return FailoverInput.of(new SentinelReports(heard, Map.of(), LastRoleReplies.none(NOW), ROSTER), STANDING);
    }

    private FailoverInputTest content(Instant since) {
        return names(1, OLD, 1, since).names(2, OLD, 1, since).names(3, OLD, 1, since);
    }

    @Test
    void whoDoesNotCountIsNotHeard() {
        names(1, NEW, 2, LATELY).names(4, NEW, 2, LATELY).names(5, NEW, 9, LATELY);

        assertThat(input().quorate()).isFalse();
        assertThat(input().named()).isEmpty();
        assertThat(input().latest()).isEqualTo(new Epoch(2));
    }

    @Test
    void whoDoesNotTrustItselfIsNotHeard() {
        content(LATELY).hears(1, new SentinelEvent.Tilt(true));
        assertThat(input().voters()).hasSize(2);
        assertThat(input().quorate()).isTrue();

        hears(2, new SentinelEvent.Tilt(true));
        assertThat(input().quorate()).isFalse();
        assertThat(input().named()).isEmpty();
    }

    @Test
    void aMajorityThatHasNamedTheSameForTenSecondsIsSettled() {
        assertThat(content(LONG_AGO).input().settled()).isTrue();
        assertThat(content(LATELY).input().settled()).isFalse();
        assertThat(content(LONG_AGO).names(3, OLD, 1, LATELY).input().settled())
                .as("two of three suffice")
                .isTrue();
        assertThat(content(LATELY).names(3, OLD, 1, LONG_AGO).input().settled())
                .as("one of three does not")
                .isFalse();
    }

    @Test
    void whoHasNamedAnotherForLongSettlesNothing() {
        names(1, OLD, 1, LONG_AGO).names(2, OLD, 1, LATELY);

        assertThat(names(3, NEW, 1, LONG_AGO).input().settled()).isFalse();
        assertThat(names(3, OLD, 2, LONG_AGO).input().settled()).isFalse();
        assertThat(names(2, NEW, 2, LONG_AGO).input().settled())
                .as("no majority names anybody")
                .isFalse();
    }

    @Test
    void aMajorityThatIsNotCalmSaysThatAChangeIsComing() {
        content(LATELY).names(1, OLD, 1, LATELY, SUBJECTIVELY_DOWN);
        assertThat(input().failing()).isFalse();
        assertThat(input().suspectsFailover()).isTrue();

        names(2, OLD, 1, LATELY, SUBJECTIVELY_DOWN);
        assertThat(input().failing()).isTrue();
    }

    @Test
    void calmSentinelsPointAtNoChange() {
        assertThat(content(LATELY).input().suspectsFailover()).isFalse();
        assertThat(input().failing()).isFalse();
    }

    @Test
    void aFailoverThatAMajorityVotedForIsComingThoughAllAreCalm() {
        content(LATELY).failover(2);

        assertThat(input().suspectsFailover()).isTrue();
        assertThat(input().failing()).isTrue();
    }

    @Test
    void aFailoverThatAMajorityVotedForIsNotComingAnyMoreWhenAllHaveNamedTheSameForLong() {
        content(LONG_AGO).failover(2);

        assertThat(input().suspectsFailover()).isTrue();
        assertThat(input().failing()).isFalse();
    }

    @Test
    void votesOfAnEpochThatWasSettledPointAtNoChange() {
        assertThat(content(LATELY).failover(1).input().suspectsFailover()).isFalse();
    }

    @Test
    void votesThatAreNoMajorityPointAtNoChange() {
        content(LATELY)
                .hears(1, new SentinelEvent.NewEpoch(new Epoch(2)))
                .hears(1, new SentinelEvent.TryFailover(FailoverFixture.MASTER))
                .votes(1, 2);
        assertThat(input().voted()).isEmpty();
        assertThat(input().suspectsFailover()).isFalse();

        assertThat(votes(2, 2).input().suspectsFailover()).isTrue();
    }

    @Test
    void theLatestEpochIsThatOfAnybodyButThoseWhoHaveBeenAheadForTenSeconds() {
        content(LONG_AGO).names(3, NEW, 5, LONG_AGO);
        assertThat(input().latest()).isEqualTo(new Epoch(5));

        assertThat(aheadSince(3, LATELY).input().latest()).isEqualTo(new Epoch(5));
        assertThat(aheadSince(3, LONG_AGO).input().latest()).isEqualTo(new Epoch(1));
    }

    @Test
    void unanimousAreAllThatCountOnceTheyHaveSaidSoForTenSeconds() {
        Named all = new Named(OLD, new Epoch(1), 3);

        assertThat(content(LONG_AGO).input().unanimous(all)).isTrue();
        assertThat(input().unanimous(new Named(OLD, new Epoch(1), 2))).isFalse();
        assertThat(names(3, OLD, 1, LATELY).input().unanimous(all)).isFalse();
    }

    @Test
    void theLeaderOfAFailoverIsNoWitness() {
        content(LATELY).names(1, OLD, 1, LATELY, SentinelMasterReply.Flag.FAILOVER_IN_PROGRESS);
        assertThat(input().named()).contains(new Named(OLD, new Epoch(1), 2));

        names(2, OLD, 1, LATELY, SentinelMasterReply.Flag.FAILOVER_IN_PROGRESS);
        assertThat(input().named()).isEmpty();
    }
}
