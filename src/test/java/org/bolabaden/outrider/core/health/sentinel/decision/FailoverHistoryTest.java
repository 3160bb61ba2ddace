package org.bolabaden.outrider.core.health.sentinel.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.core.health.sentinel.decision.Failover.Kind.ABANDONED;
import static org.bolabaden.outrider.core.health.sentinel.decision.Failover.Kind.APPLIED;
import static org.bolabaden.outrider.core.health.sentinel.decision.Failover.Kind.CONFIRMED;
import static org.bolabaden.outrider.core.health.sentinel.decision.Failover.Kind.ELECTED;
import static org.bolabaden.outrider.core.health.sentinel.decision.Failover.Kind.OFFERED;
import static org.bolabaden.outrider.core.health.sentinel.decision.Failover.Kind.SDOWN;
import static org.bolabaden.outrider.core.health.sentinel.decision.Failover.Kind.SESSIONS_CUT;
import static org.bolabaden.outrider.core.health.sentinel.decision.FailoverFixture.MASTER;
import static org.bolabaden.outrider.core.health.sentinel.decision.FailoverFixture.NEW;
import static org.bolabaden.outrider.core.health.sentinel.decision.FailoverFixture.OLD;
import static org.bolabaden.outrider.core.health.sentinel.replies.SentinelMasterReply.Flag.SUBJECTIVELY_DOWN;

import java.util.List;
import org.bolabaden.outrider.core.health.sentinel.replies.Epoch;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelEvent;
import org.junit.jupiter.api.Test;

class FailoverHistoryTest {
    private static FailoverFixture down(FailoverFixture scene) {
        return scene.hears(1, new SentinelEvent.SubjectivelyDown(MASTER, true))
                .hears(1, new SentinelEvent.ObjectivelyDown(MASTER, true));
    }

    private static FailoverFixture failedOver() {
        return down(FailoverFixture.calm().after(60))
                .after(0.1)
                .hears(1, new SentinelEvent.ElectedLeader(MASTER))
                .votedFor(NEW, 2)
                .after(0.9)
                .all(NEW, 2);
    }

    private static Failover last(FailoverFixture scene) {
        List<Failover> all = scene.follower().history().all();
        return all.get(all.size() - 1);
    }

    @Test
    void theFirstOfferIsNoFailover() {
        assertThat(FailoverFixture.calm().offered()).contains(OLD);
        assertThat(FailoverFixture.calm().follower().history().all()).isEmpty();
    }

    @Test
    void afterTheFirstOfferAFailoverIsTheOnlyOne() {
        assertThat(failedOver().follower().history().all())
                .singleElement()
                .satisfies(one -> assertThat(one.from()).contains(OLD));
    }

    @Test
    void aSecondFailoverRightAfterTheFirstIsAnother() {
        FailoverFixture scene = failedOver().after(2).master(OLD).all(OLD, 3);

        assertThat(last(scene).from()).contains(NEW);
        assertThat(last(scene).to()).contains(OLD);
        assertThat(last(scene).at(OFFERED)).contains(scene.now());
    }

    @Test
    void eachStepHasTheTimeAtWhichItWasSeenFirst() {
        Failover one = last(failedOver());

        assertThat(one.from()).contains(OLD);
        assertThat(one.to()).contains(NEW);
        assertThat(one.epoch()).contains(new Epoch(2));
        assertThat(one.at(SDOWN)).contains(FailoverFixture.START.plusSeconds(60));
        assertThat(one.at(OFFERED)).contains(FailoverFixture.START.plusMillis(60_100));
        assertThat(one.at(CONFIRMED)).contains(FailoverFixture.START.plusMillis(61_000));
    }

    @Test
    void whatIsDoneAboutItIsNoted() {
        FailoverFixture scene = failedOver();
        scene.then(new SentinelObservation.Noted(scene.now(), APPLIED, NEW.toString(), ""))
                .then(new SentinelObservation.Noted(scene.now(), SESSIONS_CUT, OLD.toString(), "3 sessions"));

        assertThat(last(scene).at(APPLIED)).contains(scene.now());
        assertThat(last(scene).at(SESSIONS_CUT)).contains(scene.now());
    }

    @Test
    void theDeathOfTheNewPrimaryAddsNoStepToTheFailoverThatChoseIt() {
        FailoverFixture scene = failedOver().after(18);
        Failover before = last(scene);

        scene.then(new SentinelObservation.Noted(scene.now(), SESSIONS_CUT, NEW.toString(), "3 sessions"));

        assertThat(last(scene)).isEqualTo(before);
    }

    @Test
    void aFailoverByCommandGetsNoSignOfTheNextOne() {
        FailoverFixture scene =
                FailoverFixture.calm().after(60).votedFor(NEW, 2).all(NEW, 2);
        Failover before = last(scene);

        down(scene.after(3));

        assertThat(before.at(CONFIRMED)).isPresent();
        assertThat(scene.follower().history().all()).contains(before);
    }

    @Test
    void aFailoverThatWasGivenUpGetsNoFurtherStep() {
        FailoverFixture scene = down(FailoverFixture.calm().after(60))
                .tries(1, 2)
                .selects(1, NEW)
                .aborts(1);

        scene.after(20).master(NEW);

        assertThat(scene.follower().history().all().getFirst().steps().getLast().kind())
                .isEqualTo(ABANDONED);
    }

    @Test
    void aPrimaryThatComesBackByItselfIsNoFailover() {
        FailoverFixture scene = down(FailoverFixture.calm().after(60));
        assertThat(scene.follower().history().awaits()).isTrue();

        scene.hears(1, new SentinelEvent.SubjectivelyDown(MASTER, false));
        assertThat(scene.follower().history().awaits()).isFalse();
    }

    @Test
    void aFailoverThatIsGivenUpIsOver() {
        FailoverFixture scene =
                down(FailoverFixture.calm().after(60)).tries(1, 2).aborts(1);

        assertThat(last(scene).at(ABANDONED)).isPresent();
        assertThat(scene.follower().history().awaits()).isFalse();
    }

    @Test
    void aFailoverWhoseLeaderDiedIsOverWhenAMajorityIsContentForAWhile() {
        FailoverFixture scene = down(FailoverFixture.calm().after(60))
                .hears(1, new SentinelEvent.ElectedLeader(MASTER))
                .loses(1);
        assertThat(scene.names(2, OLD, 1).names(3, OLD, 1).after(9).follower().urgent())
                .isTrue();

        scene.after(1.1);
        assertThat(last(scene).at(ABANDONED)).contains(scene.now());
        assertThat(scene.follower().urgent()).isFalse();
    }

    @Test
    void aFailoverIsNotOverWhileAMajorityHoldsThePrimaryForDown() {
        FailoverFixture scene = down(FailoverFixture.calm().after(60))
                .hears(1, new SentinelEvent.ElectedLeader(MASTER))
                .loses(1);
        scene.names(2, OLD, 1, SUBJECTIVELY_DOWN)
                .names(3, OLD, 1, SUBJECTIVELY_DOWN)
                .after(60);

        assertThat(last(scene).at(ABANDONED)).isEmpty();
        assertThat(scene.follower().urgent()).isTrue();
    }

    @Test
    void theNextOneIsAnother() {
        FailoverFixture scene = failedOver().after(60).hears(2, new SentinelEvent.SubjectivelyDown(MASTER, true));

        assertThat(last(scene).from()).contains(NEW);
        assertThat(last(scene).at(OFFERED)).isEmpty();
    }

    @Test
    void eventsAboutAnotherMasterAreNoStepOfOurs() {
        FailoverFixture scene = FailoverFixture.calm().hears(1, new SentinelEvent.ElectedLeader("another"));

        assertThat(scene.follower().history().current().flatMap(one -> one.at(ELECTED)))
                .isEmpty();
    }

    @Test
    void twentyAreKept() {
        FailoverFixture scene = FailoverFixture.calm();
        for (int epoch = 2; epoch < 40; epoch++) {
            scene.after(60).master(epoch % 2 == 0 ? NEW : OLD).all(epoch % 2 == 0 ? NEW : OLD, epoch);
        }

        assertThat(scene.follower().history().all())
                .hasSizeLessThanOrEqualTo(21)
                .hasSizeGreaterThan(10);
    }

    @Test
    void noDecisionDependsOnIt() {
        assertThat(down(FailoverFixture.calm()).offered()).contains(OLD);
    }
}
