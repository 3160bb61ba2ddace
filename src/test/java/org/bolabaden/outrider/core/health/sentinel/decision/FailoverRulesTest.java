package org.bolabaden.outrider.core.health.sentinel.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.core.health.sentinel.decision.FailoverFixture.MASTER;
import static org.bolabaden.outrider.core.health.sentinel.decision.FailoverFixture.NEW;
import static org.bolabaden.outrider.core.health.sentinel.decision.FailoverFixture.OLD;
import static org.bolabaden.outrider.core.health.sentinel.decision.FailoverFixture.OTHER;
import static org.bolabaden.outrider.core.health.sentinel.decision.FailoverFixture.STRANGER;
import static org.bolabaden.outrider.core.health.sentinel.replies.SentinelMasterReply.Flag.FAILOVER_IN_PROGRESS;
import static org.bolabaden.outrider.core.health.sentinel.replies.SentinelMasterReply.Flag.OBJECTIVELY_DOWN;
import static org.bolabaden.outrider.core.health.sentinel.replies.SentinelMasterReply.Flag.SUBJECTIVELY_DOWN;

import org.bolabaden.outrider.core.health.sentinel.replies.Epoch;
import org.bolabaden.outrider.core.health.sentinel.replies.RedisRole;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FailoverRulesTest {
    @Test
    void whoIsNamedByAMajorityAndSaysMasterIsOffered() {
        FailoverFixture scene = FailoverFixture.fresh().master(OLD).names(1, OLD, 1);
        assertThat(scene.offered()).isEmpty();

        assertThat(scene.names(2, OLD, 1).offered()).contains(OLD);
    }

    @Test
    void whoIsNamedByAMajorityIsNotOfferedUntilItSaysMaster() {
        FailoverFixture scene = FailoverFixture.fresh().all(OLD, 1);
        assertThat(scene.offered()).isEmpty();

        assertThat(scene.replica(OLD, NEW).offered()).isEmpty();
        assertThat(scene.master(OLD).offered()).contains(OLD);
    }

    @Test
    void threeOfFiveAreAMajorityAndTwoAreNot() {
        FailoverFixture scene =
                FailoverFixture.with(5).master(OLD).names(1, OLD, 1).names(2, OLD, 1);
        assertThat(scene.offered()).isEmpty();

        assertThat(scene.names(3, OLD, 1).offered()).contains(OLD);
    }

    @Test
    void namesAtDifferentEpochsDoNotMakeAMajority() {
        assertThat(FailoverFixture.calm()
                        .master(NEW)
                        .names(1, NEW, 2)
                        .names(2, NEW, 3)
                        .offered())
                .contains(OLD);
    }

    @Test
    void theOneThatAMajorityVotedForIsOfferedBeforeAnybodyNamesIt() {
        FailoverFixture scene = FailoverFixture.calm()
                .tries(1, 2)
                .votes(1, 1, 2)
                .selects(1, NEW)
                .master(NEW);
        assertThat(scene.offered()).contains(OLD);

        assertThat(scene.votes(2, 1, 2).offered()).contains(NEW);
        assertThat(scene.epoch()).isEqualTo(2);
    }

    @Test
    void theOneThatAMajorityVotedForIsNotOfferedUntilItSaysMaster() {
        FailoverFixture scene =
                FailoverFixture.calm().tries(1, 2).votes(1, 1, 2).votes(2, 1, 2).selects(1, NEW);
        assertThat(scene.replica(NEW, OLD).offered()).contains(OLD);

        assertThat(scene.master(NEW).offered()).contains(NEW);
    }

    @Test
    void votesForAFailoverOfAnotherMasterAreNoneForOurs() {
        FailoverFixture scene = FailoverFixture.calm()
                .master(NEW)
                .hears(1, new SentinelEvent.NewEpoch(new Epoch(2)))
                .hears(1, new SentinelEvent.TryFailover("another"))
                .votes(1, 1, 2)
                .votes(2, 1, 2)
                .hears(1, new SentinelEvent.SelectedReplica("another", NEW));

        assertThat(scene.offered()).contains(OLD);
    }

    @Test
    void twoMastersThatFailOverInOneEpochAreToldApart() {
        FailoverFixture scene = FailoverFixture.calm()
                .tries(1, 2)
                .hears(2, new SentinelEvent.NewEpoch(new Epoch(2)))
                .hears(2, new SentinelEvent.TryFailover("another"));
        for (int voter = 1; voter <= 3; voter++) {
            scene.votes(voter, 1, 2).votes(voter, 2, 2);
        }
        scene.hears(2, new SentinelEvent.SelectedReplica("another", OTHER)).master(OTHER);
        assertThat(scene.offered()).contains(OLD);

        assertThat(scene.selects(1, NEW).master(NEW).offered()).contains(NEW);
    }

    @Test
    void votesForALeaderThatSaidNothingItselfProveNothing() {
        FailoverFixture scene =
                FailoverFixture.calm().master(NEW).votes(1, 1, 2).votes(2, 1, 2).votes(3, 1, 2);

        assertThat(scene.selects(1, NEW).offered()).contains(OLD);
    }

    @Test
    void aFailoverThatWasGivenUpProvesNothing() {
        FailoverFixture scene = FailoverFixture.calm()
                .tries(1, 2)
                .votes(1, 1, 2)
                .votes(2, 1, 2)
                .selects(1, NEW)
                .aborts(1);

        assertThat(scene.master(NEW).offered()).contains(OLD);
    }

    @Test
    void aLeaderThatTookOverAnotherConfigurationHasGivenUpItsOwn() {
        FailoverFixture scene =
                FailoverFixture.calm().tries(1, 3).votes(1, 1, 3).votes(2, 1, 3).selects(1, NEW);

        assertThat(scene.hears(1, new SentinelEvent.SwitchMaster(MASTER, OLD, OTHER))
                        .master(NEW)
                        .offered())
                .contains(OLD);
    }

    @Test
    void aLeaderThatNamesAnotherConfigurationHasGivenUpItsOwn() {
        FailoverFixture scene =
                FailoverFixture.calm().tries(1, 3).votes(1, 1, 3).votes(2, 1, 3).selects(1, NEW);

        assertThat(scene.names(1, OTHER, 2).master(NEW).offered()).contains(OLD);
    }

    @Test
    void votesOfAnEarlierEpochThanTheOneThatIsNamedProveNothing() {
        FailoverFixture scene = FailoverFixture.fresh().master(OLD).all(OLD, 5);

        assertThat(scene.tries(1, 4)
                        .votes(1, 1, 4)
                        .votes(2, 1, 4)
                        .selects(1, NEW)
                        .master(NEW)
                        .offered())
                .contains(OLD);
    }

    @Test
    void twoLeadersThatStillNameTheOldOneAtTheNewEpochDoNotConfirmIt() {
        // SENTINEL MASTER gives the address of before at the epoch of after, until the leader has told the replicas.
        FailoverFixture scene =
                FailoverFixture.calm().names(1, OLD, 2, FAILOVER_IN_PROGRESS).names(2, OLD, 2, FAILOVER_IN_PROGRESS);
        assertThat(scene.epoch()).isEqualTo(1);

        assertThat(scene.master(NEW).all(NEW, 2).offered()).contains(NEW);
    }

    @Test
    void thePresentOneIsDeposedAtOnceWhenTheNewOneIsSilent() {
        FailoverFixture scene = FailoverFixture.calm().names(1, NEW, 2).names(2, NEW, 2);
        assertThat(scene.follower().primary()).isInstanceOf(Primary.Withheld.class);

        assertThat(scene.master(OLD).offered()).isEmpty();
        assertThat(scene.master(NEW).offered()).contains(NEW);
    }

    @Test
    void aReturningOldPrimaryIsNotOfferedWhateverItSays() {
        FailoverFixture scene = FailoverFixture.calm()
                .votedFor(NEW, 2)
                .all(NEW, 2)
                .master(OLD)
                .after(1)
                .master(OLD);

        assertThat(scene.offered()).contains(NEW);
    }

    @Test
    void aFailoverThatWasGivenUpEndsWhenItsPrimaryFollowsTheOneThatIsNamed() {
        FailoverFixture scene =
                FailoverFixture.calm().votedFor(NEW, 2).aborts(1).master(OLD).all(OLD, 1);
        assertThat(scene.offered()).contains(NEW);

        assertThat(scene.replica(NEW, OLD).offered()).contains(OLD);
        assertThat(scene.epoch()).isEqualTo(2);
    }

    @Test
    void aFailoverThatWasGivenUpEndsWhenItsPrimaryIsGoneAndTheSentinelsHaveBeenContentWithAnotherForTenSeconds() {
        FailoverFixture scene =
                FailoverFixture.calm().votedFor(NEW, 2).aborts(1).master(OLD).all(OLD, 1);

        assertThat(scene.after(9).master(OLD).offered()).contains(NEW);
        assertThat(scene.after(2).master(OLD).offered()).contains(OLD);
    }

    @ParameterizedTest
    @ValueSource(ints = {-3_600, 3_600})
    void aFailoverIsNotGivenUpSoonerBecauseTheClockIsSet(int seconds) {
        FailoverFixture scene =
                FailoverFixture.calm().votedFor(NEW, 2).aborts(1).master(OLD).all(OLD, 1);

        assertThat(scene.after(8).clockSet(seconds).after(9).master(OLD).offered())
                .contains(NEW);
        assertThat(scene.after(2).master(OLD).offered()).contains(OLD);
    }

    @Test
    void aFailoverThatWasVotedForIsNotGivenUpWhileItsPrimaryAnswers() {
        FailoverFixture scene =
                FailoverFixture.calm().votedFor(NEW, 2).aborts(1).master(OLD).all(OLD, 1);

        assertThat(scene.after(11).master(NEW).master(OLD).offered()).contains(NEW);
    }

    @Test
    void whoFollowsAnotherThanTheOneThatIsNamedHasNotGivenWay() {
        FailoverFixture scene =
                FailoverFixture.calm().votedFor(NEW, 2).aborts(1).master(OLD).all(OLD, 1);

        assertThat(scene.replica(NEW, OTHER).offered()).contains(NEW);
    }

    @Test
    void whoGaveWayToOneThatIsNoBackendIsDeposed() {
        FailoverFixture scene =
                FailoverFixture.calm().votedFor(NEW, 3).aborts(1).all(STRANGER, 2);
        assertThat(scene.offered()).contains(NEW);

        assertThat(scene.replica(NEW, STRANGER).follower().primary()).isInstanceOf(Primary.Withheld.class);
    }

    @Test
    void ofTwoFailoversInOneEpochTheOneThatTheSentinelsNameIsOfferedInTheEnd() {
        FailoverFixture scene = FailoverFixture.calm()
                .votedFor(NEW, 2)
                .master(OTHER)
                .names(2, OTHER, 2)
                .names(3, OTHER, 2);
        assertThat(scene.offered()).contains(NEW);

        assertThat(scene.replica(NEW, OTHER).offered()).contains(OTHER);
    }

    @Test
    void ofTwoFailoversInOneEpochTheOneThatTheSentinelsNameIsOfferedWhenTheOtherIsSilent() {
        FailoverFixture scene = FailoverFixture.calm()
                .votedFor(NEW, 2)
                .names(2, OTHER, 2)
                .names(3, OTHER, 2)
                .after(2);

        assertThat(scene.master(OTHER).offered()).contains(OTHER);
    }

    @Test
    void anAnswerThatIsOlderThanAnotherIsNotBelieved() {
        FailoverFixture scene = FailoverFixture.calm().names(1, NEW, 2).after(1).replica(NEW, OLD);

        scene.answers(NEW, new RedisRole.Master(), scene.now().minusMillis(900)).names(2, NEW, 2);
        assertThat(scene.offered()).isEmpty();
    }

    @Test
    void anAnswerThatIsStaleIsNotBelieved() {
        FailoverFixture scene =
                FailoverFixture.calm().master(NEW).after(1.6).names(1, NEW, 2).names(2, NEW, 2);

        assertThat(scene.offered()).isEmpty();
    }

    @Test
    void anAnswerFromBeforeTheClockWasSetBackIsNotBelieved() {
        FailoverFixture scene = FailoverFixture.calm()
                .master(NEW)
                .after(0.9)
                .clockSet(-1)
                .names(1, NEW, 2)
                .names(2, NEW, 2);
        assertThat(scene.offered()).isEmpty();

        assertThat(scene.master(NEW).offered()).contains(NEW);
    }

    @Test
    void answersWhoseTimesAreAMillisecondOutOfOrderAreBelieved() {
        FailoverFixture scene = FailoverFixture.calm()
                .master(NEW)
                .clockSet(-0.001)
                .names(1, NEW, 2)
                .names(2, NEW, 2);

        assertThat(scene.offered()).contains(NEW);
    }

    @Test
    void aStartWithoutAMemoryInTheMiddleOfAFailoverWaitsForItsEnd() {
        FailoverFixture scene = FailoverFixture.fresh()
                .names(1, OLD, 1, SUBJECTIVELY_DOWN, OBJECTIVELY_DOWN)
                .names(2, OLD, 1, SUBJECTIVELY_DOWN, OBJECTIVELY_DOWN)
                .names(3, OLD, 1);
        assertThat(scene.master(OLD).offered()).isEmpty();

        assertThat(scene.master(NEW).all(NEW, 2).offered()).contains(NEW);
    }

    @Test
    void aStartWithoutAMemoryEndsThoughTheVotesOfTheFailoverWereHeard() {
        FailoverFixture scene = FailoverFixture.fresh()
                .all(OLD, 1)
                .tries(1, 2)
                .votes(1, 1, 2)
                .votes(2, 1, 2)
                .selects(1, NEW);

        assertThat(scene.all(NEW, 2).master(NEW).offered()).contains(NEW);
    }

    private static FailoverFixture offeredAt(long epoch) {
        return FailoverFixture.restored(LastPrimaryDecision.offering(
                NEW, new Epoch(epoch), FailoverFixture.START, false, "it was proven then"));
    }

    @Test
    void whoGivesWayByItselfIsFollowedAtTheSameEpoch() {
        FailoverFixture scene = offeredAt(7).all(OTHER, 7).master(OTHER);
        assertThat(scene.offered()).contains(NEW);

        assertThat(scene.replica(NEW, OTHER).offered()).contains(OTHER);
    }

    @Test
    void whoGivesWayByItselfIsNotFollowedBackToAnEarlierEpochAtOnce() {
        FailoverFixture scene = offeredAt(7).all(OTHER, 6).master(OTHER).replica(NEW, OTHER);

        assertThat(scene.offered()).contains(NEW);
    }

    @Test
    void theProofByNamesSaysWhoSaidWhat() {
        FailoverFixture scene =
                FailoverFixture.fresh().master(OLD).names(1, OLD, 1).names(2, OLD, 1);

        assertThat(scene.follower().lastDecision().proof())
                .isEqualTo("node1:6379 says master; 2 of 3 sentinels name node1:6379 at epoch 1");
    }

    @Test
    void theProofByVotesSaysWhoChoseIt() {
        FailoverFixture scene = FailoverFixture.calm().votedFor(NEW, 2);

        assertThat(scene.follower().lastDecision().proof())
                .isEqualTo("node2:6379 says master; 2 of 3 sentinels voted for " + FailoverFixture.sentinel(1)
                        + ", which chose it, in epoch 2");
    }

    @Test
    void whyNothingChangesIsSaid() {
        assertThat(FailoverFixture.fresh().names(1, OLD, 1).follower().decision())
                .isEqualTo(new FailoverDecision.Keep("no majority of the sentinels is reachable: 1 of 3"));
        assertThat(FailoverFixture.fresh()
                        .names(1, OLD, 1)
                        .names(2, NEW, 1)
                        .follower()
                        .decision())
                .isEqualTo(new FailoverDecision.Keep("no majority of the sentinels names the same primary"));
        assertThat(FailoverFixture.fresh().all(OLD, 1).follower().decision())
                .isEqualTo(
                        new FailoverDecision.Keep(
                                "3 of 3 sentinels name node1:6379 at epoch 1, which does not"
                                        + " answer this node's ROLE command; if it runs, look at its bind, protected-mode and password"));
        assertThat(FailoverFixture.fresh()
                        .all(OLD, 1)
                        .replica(OLD, NEW)
                        .follower()
                        .decision())
                .isEqualTo(new FailoverDecision.Keep(
                        "3 of 3 sentinels name node1:6379 at epoch 1, which does not have the role master"));
        assertThat(FailoverFixture.calm().names(3, NEW, 2).follower().decision())
                .isEqualTo(new FailoverDecision.Keep(
                        "a sentinel names a primary at epoch 2, later than the majority's 1"));
        assertThat(offeredAt(7).all(OLD, 6).follower().decision())
                .isEqualTo(new FailoverDecision.Keep("3 of 3 sentinels name node1:6379 at epoch 6, but no failover"
                        + " promoted that server, and it does not have the role master"));
    }
}
