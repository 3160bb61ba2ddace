package org.bolabaden.outrider.core.health.sentinel.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.core.health.sentinel.decision.FailoverFixture.NEW;
import static org.bolabaden.outrider.core.health.sentinel.decision.FailoverFixture.OLD;
import static org.bolabaden.outrider.core.health.sentinel.decision.FailoverFixture.OTHER;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.health.sentinel.replies.Epoch;
import org.bolabaden.outrider.core.health.sentinel.replies.RedisRole;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelMasterReply.Flag;
import org.bolabaden.outrider.support.names.Endpoint;
import org.junit.jupiter.api.Test;

/** The Sentinels have {@code down-after-milliseconds 2000}, and something is heard every 25 ms. */
class HandoverTest {

    private static final Duration DOWN_AFTER = Duration.ofSeconds(2);

    private final FailoverFixture scene = FailoverFixture.calm();
    private final List<Handover.Command> demotions = new ArrayList<>();
    private Optional<Handover> handover = Optional.empty();
    private Duration now = Duration.ZERO;
    private Duration pausedUntil = Duration.ZERO;
    private boolean mayPause = true;

    private void run(int millis) {
        for (int passed = 0; passed < millis; passed += 25) {
            Handover.Step step = handover.map(present -> present.next(scene.follower(), DOWN_AFTER, now))
                    .orElseGet(() -> Handover.begin(scene.follower(), () -> DOWN_AFTER, now));
            handover = step.handover();
            step.command().ifPresent(this::send);
            now = now.plusMillis(25);
        }
    }

    private void send(Handover.Command command) {
        if (command instanceof Handover.Command.Pause(Duration time)) {
            pausedUntil = mayPause ? now.plus(time) : pausedUntil;
            handover = handover.map(present -> present.answered(mayPause));
        } else {
            demotions.add(command);
        }
    }

    private void replace(int leader) {
        scene.names(leader, OLD, 1, Flag.FAILOVER_IN_PROGRESS, Flag.REPLACING);
    }

    private Optional<Precaution> hold() {
        return handover.flatMap(Handover::hold);
    }

    @Test
    void thePrimaryIsPausedUntilAMajorityNamesItsSuccessorAndIsThenDemotedOnce() {
        replace(1);
        run(200);
        scene.master(NEW);
        run(1_000);
        scene.names(1, NEW, 2, Flag.FAILOVER_IN_PROGRESS);
        run(1_000);
        assertThat(pausedUntil).isGreaterThan(now);
        assertThat(hold()).contains(Precaution.HOLD_NEW);
        assertThat(demotions).isEmpty();

        scene.names(2, NEW, 2).names(3, NEW, 2);
        run(1_000);

        assertThat(demotions).containsExactly(new Handover.Command.Demote(NEW, true));
        assertThat(handover).isEmpty();
    }

    private void promote(int leader, int epoch, Endpoint replica) {
        replace(leader);
        scene.tries(leader, epoch).selects(leader, replica);
        run(100);
        scene.master(replica);
        run(25);
    }

    private void handOver() {
        promote(1, 2, NEW);
        scene.replica(OLD, NEW).answers(NEW, primaryWith(List.of(7L)), scene.now());
    }

    @Test
    void thePrimaryFollowsTheSelectedReplicaAtOnceAndItsClientsAreCutAfterTheSwitch() {
        handOver();
        assertThat(scene.offered()).contains(NEW);
        run(100);
        assertThat(demotions).containsExactly(new Handover.Command.Demote(NEW, false));

        run(200);
        assertThat(demotions).hasSize(2).endsWith(new Handover.Command.Demote(NEW, true));
        assertThat(handover).as("the leader still waits for this promotion").isEmpty();

        scene.all(NEW, 2);
        assertThat(scene.follower().history().all()).singleElement().satisfies(failover -> {
            assertThat(failover.at(Failover.Kind.CONFIRMED)).isPresent();
            assertThat(failover.epoch()).contains(new Epoch(2));
        });
    }

    @Test
    void aSuccessorIsOfferedOnlyOnBothFacts() {
        promote(1, 2, NEW);
        assertThat(scene.answers(NEW, primaryWith(List.of(7L)), scene.now()).offered())
                .contains(OLD);
        assertThat(scene.answers(NEW, primaryWith(List.of()), scene.now())
                        .replica(OLD, NEW)
                        .offered())
                .contains(OLD);
        scene.names(3, OTHER, 2);
        assertThat(scene.answers(NEW, primaryWith(List.of(7L)), scene.now()).offered())
                .contains(OLD);
    }

    @Test
    void afterItsLeadersDeathTheSuccessorHandsOverToTheSentinelsNextChoice() {
        handOver();
        scene.loses(1);
        run(5_000);
        assertThat(scene.offered()).contains(NEW);
        demotions.clear();

        promote(2, 2, OTHER);

        assertThat(handover.orElseThrow().old()).isEqualTo(NEW);
        assertThat(pausedUntil).isGreaterThan(now);
        assertThat(demotions).containsExactly(new Handover.Command.Demote(OTHER, false));
    }

    @Test
    void nobodyIsDemotedForADeadLeadersChoiceOrWhileTwoLeadersDisagree() {
        replace(2);
        scene.tries(2, 2).selects(2, OTHER);
        promote(1, 2, NEW);
        scene.loses(1).loses(2);
        run(5_000);

        assertThat(demotions).isEmpty();
    }

    @Test
    void votesAloneDropNoDataAndPauseForABoundedTime() {
        replace(1);
        run(200);
        scene.votedFor(NEW, 2);
        run(60_000);

        assertThat(demotions).containsExactly(new Handover.Command.Demote(NEW, false));
        assertThat(pausedUntil).isEqualTo(Handover.MAX);
    }

    @Test
    void aPrimaryThatIsReplacedAfterTheWaitIsStillComparedAndDemoted() {
        replace(1);
        run(10_000);
        scene.master(NEW).names(2, NEW, 2).names(3, NEW, 2);
        run(100);

        assertThat(demotions).containsExactly(new Handover.Command.Demote(NEW, true));
    }

    @Test
    void aFailoverThatStallsIsWaitedForOnceAndForLessThanDownAfter() {
        replace(1);
        run(10_000);
        scene.loses(1);
        run(1_000);
        replace(1);
        run(10_000);

        assertThat(pausedUntil).isPositive().isLessThan(DOWN_AFTER);
        assertThat(hold()).isEmpty();
    }

    @Test
    void aChosenReplicaThatFallsSilentMayBeAMasterAlready() {
        replace(1);
        scene.tries(1, 2).selects(1, NEW).replica(NEW, OLD).after(1.1);
        run(10_000);

        assertThat(pausedUntil).isEqualTo(Handover.MAX);
    }

    @Test
    void aPromotionAfterTheWaitGetsOneMore() {
        replace(1);
        run(10_000);
        scene.master(NEW);
        run(60_000);

        assertThat(pausedUntil).isBetween(Duration.ofSeconds(11), Duration.ofSeconds(13));
    }

    @Test
    void theHoldEndsWithAnAbortAndTheNextFailoverGetsItsOwn() {
        replace(1);
        run(100);
        scene.names(1, OLD, 1);
        run(25);
        assertThat(hold()).isEmpty();

        run(5_000);
        replace(1);
        run(25);
        assertThat(pausedUntil).isGreaterThan(now);
    }

    @Test
    void aLeaderThatStaysSilentHidesNoFailoverOfAnother() {
        replace(1);
        run(100);
        scene.loses(1);
        run(10_000);

        replace(2);
        run(50);

        assertThat(pausedUntil).isGreaterThan(now);
    }

    @Test
    void aPrimaryThatRefusesThePauseLosesItsSessionsAndIsNotDemoted() {
        mayPause = false;
        replace(1);
        run(200);
        assertThat(hold()).contains(Precaution.HOLD_ALL);

        scene.master(NEW).all(NEW, 2);
        run(200);
        assertThat(demotions).isEmpty();
    }

    @Test
    void neitherAnElectionNorAFailoverOfAnEarlierPrimaryPausesAnything() {
        scene.names(1, OLD, 1, Flag.FAILOVER_IN_PROGRESS);
        run(200);
        scene.names(1, OTHER, 0, Flag.FAILOVER_IN_PROGRESS, Flag.REPLACING);
        run(200);

        assertThat(pausedUntil).isZero();
    }

    @Test
    void newSessionsWaitForAsLongAsThePrimaryIsSeenToRefuseWrites() {
        scene.after(60).answers(OLD, primaryWith(List.of()), scene.now());
        assertThat(Handover.refusesWrites(scene.follower(), 0)).isFalse();
        assertThat(Handover.refusesWrites(scene.follower(), 1)).isTrue();

        scene.answers(OLD, primaryWith(List.of(7L)), scene.now());
        assertThat(Handover.refusesWrites(scene.follower(), 1)).isFalse();
        assertThat(Handover.refusesWrites(scene.follower(), 2)).isTrue();
        assertThat(Handover.refusesWrites(scene.replica(OLD, NEW).follower(), 0))
                .isTrue();
        assertThat(Handover.refusesWrites(scene.after(6).follower(), 2)).isFalse();
    }

    private static RedisRole primaryWith(List<Long> replicas) {
        return new RedisRole.Master(Optional.of(new RedisRole.Offsets(7, replicas)));
    }
}
