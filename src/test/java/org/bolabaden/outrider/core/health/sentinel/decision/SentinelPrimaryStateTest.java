package org.bolabaden.outrider.core.health.sentinel.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.core.health.sentinel.decision.FailoverFixture.MASTER;
import static org.bolabaden.outrider.core.health.sentinel.decision.FailoverFixture.NEW;
import static org.bolabaden.outrider.core.health.sentinel.decision.FailoverFixture.OLD;
import static org.bolabaden.outrider.core.health.sentinel.decision.FailoverFixture.OTHER;
import static org.bolabaden.outrider.core.health.sentinel.decision.FailoverFixture.START;
import static org.bolabaden.outrider.core.health.sentinel.decision.FailoverFixture.STRANGER;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.health.sentinel.replies.Epoch;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelEvent;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelMasterReply;
import org.junit.jupiter.api.Test;

class SentinelPrimaryStateTest {
    private static final LastPrimaryDecision SEEN =
            LastPrimaryDecision.offering(NEW, new Epoch(7), START.minusSeconds(60), false, "it was proven then");

    @Test
    void nothingIsOfferedBeforeASentinelIsHeard() {
        FailoverFixture scene = FailoverFixture.fresh().master(OLD);

        assertThat(scene.follower().primary()).isInstanceOf(Primary.Unknown.class);
    }

    @Test
    void whatServedBeforeGoesOnUntilSomethingIsProven() {
        BackendId serving = new BackendId(FailoverFixture.SERVICE, OLD);

        Primary primary =
                FailoverFixture.fresh().follower().adopting(Set.of(serving)).primary();

        assertThat(primary)
                .isInstanceOfSatisfying(
                        Primary.Unknown.class, one -> assertThat(one.serving()).containsExactly(serving));
    }

    @Test
    void aReplayedSwitchMasterAloneChangesNothing() {
        SentinelEvent replayed = new SentinelEvent.SwitchMaster(MASTER, OLD, NEW);
        FailoverFixture scene = FailoverFixture.calm()
                .master(NEW)
                .hears(1, replayed)
                .hears(2, replayed)
                .hears(3, replayed);

        assertThat(scene.offered()).contains(OLD);
    }

    @Test
    void withoutAMajorityThePresentOneStaysForGoodWhereNoIsolationTimeIsSet() {
        FailoverFixture scene = FailoverFixture.calm().loses(1).loses(2).after(3_600);

        assertThat(scene.offered()).contains(OLD);
    }

    @Test
    void withoutAMajorityForTheIsolationTimeNobodyIsOffered() {
        FailoverFixture scene =
                FailoverFixture.calm(Duration.ofSeconds(10)).loses(1).loses(2);

        assertThat(scene.after(9.9).offered()).contains(OLD);
        assertThat(scene.after(0.1).offered()).isEmpty();
        assertThat(scene.follower().primary()).isInstanceOf(Primary.Withheld.class);
    }

    @Test
    void aClockThatIsSetIsolatesNobody() {
        FailoverFixture scene =
                FailoverFixture.calm(Duration.ofSeconds(10)).loses(1).loses(2).after(5);

        assertThat(scene.clockSet(3_600).offered()).contains(OLD);
        assertThat(scene.after(9.9).offered()).contains(OLD);
        assertThat(scene.after(0.2).offered()).isEmpty();
    }

    @Test
    void afterAnIsolationThePresentOneReturnsOnTheProofOfANewOne() {
        FailoverFixture scene = FailoverFixture.calm(Duration.ofSeconds(10))
                .loses(1)
                .loses(2)
                .after(11)
                .names(1, OLD, 1);

        assertThat(scene.offered()).isEmpty();
        assertThat(scene.master(OLD).offered()).contains(OLD);
    }

    @Test
    void afterAnIsolationTheOneThatWasElectedMeanwhileIsOffered() {
        FailoverFixture scene = FailoverFixture.calm(Duration.ofSeconds(10))
                .loses(1)
                .loses(2)
                .after(11)
                .master(OLD)
                .master(NEW)
                .names(1, NEW, 2)
                .names(2, NEW, 2);

        assertThat(scene.offered()).contains(NEW);
    }

    @Test
    void afterAnIsolationOneThatIsNamedAtAnEarlierEpochThanWeCountFromReturns() {
        FailoverFixture scene = new IsolatedAfterSuccession().scene();

        assertThat(scene.offered()).isEmpty();
        assertThat(scene.master(OLD).offered()).contains(OLD);
    }

    /** OLD at epoch 2 by our count: the votes of epoch 2 were for NEW, which then followed OLD. */
    private static final class IsolatedAfterSuccession {
        FailoverFixture scene() {
            return FailoverFixture.calm(Duration.ofSeconds(10))
                    .votedFor(NEW, 2)
                    .aborts(1)
                    .master(OLD)
                    .replica(NEW, OLD)
                    .loses(1)
                    .loses(2)
                    .after(11)
                    .names(1, OLD, 1);
        }
    }

    @Test
    void aRestoredPrimaryIsOfferedBeforeAnybodyIsHeard() {
        assertThat(FailoverFixture.restored(SEEN).offered()).contains(NEW);
    }

    @Test
    void whatIsNamedBelowTheRestoredEpochIsNotBelieved() {
        FailoverFixture scene = FailoverFixture.restored(SEEN).master(OLD).all(OLD, 6);

        assertThat(scene.offered()).contains(NEW);
        assertThat(scene.epoch()).isEqualTo(7);
    }

    @Test
    void aFailoverThatBeganBeforeTheRestartIsFollowed() {
        FailoverFixture scene =
                FailoverFixture.restored(SEEN).names(1, NEW, 7).names(2, NEW, 7).master(OLD);

        assertThat(scene.names(1, OLD, 8).offered()).contains(NEW);
        assertThat(scene.names(2, OLD, 8).offered()).contains(OLD);
    }

    @Test
    void whoIsNotListedAnyMoreIsNotOffered() {
        SentinelPrimaryState follower = FailoverFixture.calm().follower();

        SentinelPrimaryState without = follower.following(new TrackedService(
                FailoverFixture.SERVICE,
                MASTER,
                follower.tracked().sentinels(),
                Map.of(NEW, new BackendId(FailoverFixture.SERVICE, NEW)),
                Optional.empty()));

        assertThat(without.primary()).isInstanceOf(Primary.Withheld.class);
    }

    @Test
    void anotherMasterIsFollowedFromTheBeginningWhileWhatServedGoesOn() {
        SentinelPrimaryState follower = FailoverFixture.calm().follower();

        SentinelPrimaryState other = follower.following(new TrackedService(
                FailoverFixture.SERVICE,
                "another",
                follower.tracked().sentinels(),
                FailoverFixture.listed(),
                Optional.empty()));

        assertThat(other.lastDecision()).isEqualTo(LastPrimaryDecision.NONE);
        assertThat(other.heard()).isEmpty();
        assertThat(other.primary())
                .isInstanceOfSatisfying(
                        Primary.Unknown.class,
                        one -> assertThat(one.serving()).containsExactly(new BackendId(FailoverFixture.SERVICE, OLD)));
    }

    @Test
    void sentinelsSetUpAnewFromEpochZeroAreTakenAtTheirWordOnceAllOfThemHaveSaidSoForAWhile() {
        FailoverFixture scene = FailoverFixture.restored(SEEN).master(NEW).all(NEW, 0);

        assertThat(scene.after(9).epoch()).isEqualTo(7);
        assertThat(scene.after(2).epoch()).isZero();
        assertThat(scene.master(OLD).names(1, OLD, 1).names(2, OLD, 1).offered())
                .contains(OLD);
    }

    @Test
    void oneSentinelThatIsNotHeardKeepsTheOthersFromBeginningAnew() {
        FailoverFixture scene = FailoverFixture.restored(SEEN)
                .master(NEW)
                .names(1, NEW, 0)
                .names(2, NEW, 0)
                .after(60);

        assertThat(scene.epoch()).isEqualTo(7);
        assertThat(scene.offered()).contains(NEW);
    }

    @Test
    void answersAreWantedSoonWhenASentinelHoldsThePrimaryForDown() {
        assertThat(FailoverFixture.calm().follower().urgent()).isFalse();
        assertThat(FailoverFixture.calm()
                        .names(1, OLD, 1, SentinelMasterReply.Flag.SUBJECTIVELY_DOWN)
                        .follower()
                        .urgent())
                .isTrue();
    }

    @Test
    void answersAreNotUrgentAnyMoreOnceTheFailoverIsOver() {
        FailoverFixture scene = FailoverFixture.calm().votedFor(NEW, 2);
        assertThat(scene.follower().urgent()).isTrue();

        assertThat(scene.all(NEW, 2).follower().urgent()).isFalse();
    }

    @Test
    void aSentinelThatIsLostTakesItsWordsWithIt() {
        FailoverFixture scene =
                FailoverFixture.calm().master(NEW).names(1, NEW, 2).loses(1).names(2, NEW, 2);

        assertThat(scene.offered()).contains(OLD);
    }

    @Test
    void theNewOneThatIsNoBackendOfTheServiceEndsTheOldOne() {
        FailoverFixture scene = FailoverFixture.calm().names(1, STRANGER, 2).names(2, STRANGER, 2);

        assertThat(scene.follower().primary()).isInstanceOf(Primary.Withheld.class);
        assertThat(scene.master(OLD).all(OLD, 1).offered()).isEmpty();
        assertThat(scene.master(OTHER).all(OTHER, 3).offered()).contains(OTHER);
    }

    @Test
    void whatHappensAtOnceIsOneFailoverInTheTimeline() {
        List<Failover> all = FailoverFixture.calm()
                .votedFor(NEW, 2)
                .all(NEW, 2)
                .follower()
                .history()
                .all();

        assertThat(all).last().satisfies(one -> {
            assertThat(one.from()).contains(OLD);
            assertThat(one.to()).contains(NEW);
            assertThat(one.at(Failover.Kind.CONFIRMED)).isPresent();
        });
    }

    @Test
    void whatWasVotedForRestsOnNamesOnceAMajorityNamesIt() {
        FailoverFixture scene = FailoverFixture.calm().votedFor(NEW, 2);
        assertThat(scene.follower().lastDecision().byVotes()).isTrue();

        LastPrimaryDecision lastDecision = scene.all(NEW, 2).follower().lastDecision();

        assertThat(lastDecision.byVotes()).isFalse();
        assertThat(lastDecision.proof()).isEqualTo("2 of 3 sentinels name node2:6379 at epoch 2");
    }

    @Test
    void aConfirmationAtALaterEpochIsRememberedAndOneAtTheSameIsNoChange() {
        FailoverFixture scene = FailoverFixture.calm();
        LastPrimaryDecision before = scene.follower().lastDecision();

        assertThat(scene.all(OLD, 1).follower().lastDecision()).isSameAs(before);
        assertThat(scene.all(OLD, 3).epoch()).isEqualTo(3);
        assertThat(scene.follower().lastDecision().since()).isEqualTo(before.since());
    }

    @Test
    void nobodyIsOfferedSinceTheFirstSaidSo() {
        FailoverFixture scene = FailoverFixture.calm().all(STRANGER, 2);
        LastPrimaryDecision deposed = scene.follower().lastDecision();
        assertThat(deposed.primary()).isEmpty();

        assertThat(scene.after(5).all(STRANGER, 2).follower().lastDecision()).isSameAs(deposed);
        assertThat(scene.all(STRANGER, 3).follower().lastDecision().since()).isEqualTo(scene.now());
    }

    @Test
    void theStepsOfAFailoverHaveTheirWordsInTheApi() {
        assertThat(Failover.Kind.values())
                .extracting(Failover.Kind::word)
                .containsExactly(
                        "sdown",
                        "odown",
                        "elected",
                        "selected",
                        "promoted",
                        "offered",
                        "applied",
                        "sessions_cut",
                        "confirmed",
                        "writes_lost",
                        "abandoned");
    }
}
