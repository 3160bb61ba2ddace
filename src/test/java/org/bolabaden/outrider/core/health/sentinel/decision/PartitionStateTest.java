package org.bolabaden.outrider.core.health.sentinel.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.core.health.sentinel.decision.FailoverFixture.NEW;
import static org.bolabaden.outrider.core.health.sentinel.decision.FailoverFixture.OLD;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.bolabaden.outrider.core.health.sentinel.replies.RedisRole;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelMasterReply;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A primary that takes writes all the time and is asked every 200 ms. Replicas and Sentinels answer once a second. */
class PartitionStateTest {
    private FailoverFixture scene = FailoverFixture.calm();
    private boolean asksSooner = true;
    private int now;
    private long written;
    private long acknowledged;

    /** Returns after how many milliseconds the primary was first withheld; empty: it never was. */
    private Optional<Integer> run(int millis, int sentinelsHeard, boolean replicasAcknowledge) {
        Optional<Integer> withheld = Optional.empty();
        for (int passed = 25; passed <= millis; passed += 25) {
            scene.after(0.025);
            now += 25;
            written += 100;
            acknowledged = replicasAcknowledge && now % 1_000 == 0 ? written - 100 : acknowledged;
            boolean urgent = asksSooner && scene.follower().urgent();
            if (now % 1_000 == 400 || urgent) {
                IntStream.rangeClosed(1, sentinelsHeard)
                        .forEach(one -> scene.after(0.000_001).names(one, OLD, 1));
            }
            if (now % 200 == 0 || urgent) {
                answer();
            }
            withheld = withheld.isEmpty() && scene.offered().isEmpty() ? Optional.of(passed) : withheld;
        }
        return withheld;
    }

    private void answer() {
        scene.answers(
                OLD,
                new RedisRole.Master(Optional.of(
                        new RedisRole.Offsets(written, acknowledged < 0 ? List.of() : List.of(acknowledged)))),
                scene.now());
    }

    @ParameterizedTest
    @ValueSource(ints = {3_000, 3_200, 3_400, 3_600, 3_800})
    void aPrimaryThatIsCutOffIsWithheldBeforeTheOthersCanElect(int cutAt) {
        assertThat(run(cutAt, 3, true)).isEmpty();

        assertThat(run(10_000, 1, false).orElseThrow()).isLessThanOrEqualTo(1_400);
        assertThat(scene.offered()).isEmpty();
    }

    @Test
    void sentinelsThatFailAloneTakeNothingOutEvenWhenAnAcknowledgementIsLate() {
        run(3_000, 3, true);

        assertThat(run(60_000, 0, true)).isEmpty();
        assertThat(run(1_600, 0, false)).isEmpty();
    }

    @Test
    void replicasThatFailAloneTakeNothingOutAndNeedNoFastQuestions() {
        run(3_000, 3, true);

        assertThat(run(60_000, 3, false)).isEmpty();
        assertThat(scene.follower().urgent()).isFalse();
    }

    @Test
    void sentinelsAreNotCalledSilentWhenABusyMachineAsksThemLate() {
        run(3_000, 3, true);
        asksSooner = false;

        assertThat(run(10_000, 3, false)).isEmpty();
    }

    /**
     * While a Sentinel ends its failover, the primary is asked every 25 ms, and the Sentinels as seldom as every 400
     * ms.
     */
    private Optional<Integer> runAfterAFailover(int millis, int phase, int sentinelsHeard) {
        for (int passed = 0; passed <= millis; passed += 25) {
            scene.after(0.025);
            if (passed == 0 || passed % 400 == phase) {
                scene.names(1, OLD, 1, SentinelMasterReply.Flag.FAILOVER_IN_PROGRESS);
                IntStream.rangeClosed(2, sentinelsHeard).forEach(one -> scene.names(one, OLD, 1));
            }
            written += 100;
            answer();
            if (scene.offered().isEmpty()) {
                return Optional.of(passed);
            }
        }
        return Optional.empty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 100, 200, 300})
    void aLateReplicaJustAfterAFailoverIsNoCut(int phase) {
        run(3_000, 3, true);

        assertThat(runAfterAFailover(5_000, phase, 3)).isEmpty();
    }

    @Test
    void aCutJustAfterAFailoverIsStillNoticedBeforeTheOthersCanElect() {
        run(3_000, 3, true);

        assertThat(runAfterAFailover(2_000, 0, 1)).isPresent();
    }

    @Test
    void aPauseOfThisProcessIsNoSilenceOfTheSentinels() {
        run(3_000, 3, true);
        run(10_000, 3, false);

        scene.clockSet(2);
        answer();

        assertThat(scene.offered()).contains(OLD);
        assertThat(run(3_000, 3, false)).isEmpty();
    }

    @Test
    void aCutInTwoStepsIsNoticedInEitherOrder() {
        run(3_000, 3, true);
        run(10_000, 3, false);
        assertThat(run(2_000, 1, false)).isPresent();

        run(3_000, 3, true);
        run(10_000, 1, true);
        assertThat(scene.offered()).contains(OLD);
        assertThat(run(2_000, 1, false)).isPresent();
    }

    @Test
    void oneSilentSentinelOfTwoCannotElectSoThePrimaryStays() {
        scene = FailoverFixture.with(2).master(OLD).all(OLD, 1);
        run(3_000, 2, true);

        assertThat(run(10_000, 1, false)).isEmpty();
    }

    @Test
    void anAcknowledgementFromBeforeTheCutDoesNotBringThePrimaryBack() {
        run(3_400, 3, true);
        long beforeTheCut = written;
        run(5_000, 1, false);

        acknowledged = beforeTheCut;
        answer();

        assertThat(scene.offered()).isEmpty();
        assertThat(scene.master(NEW).names(2, NEW, 2).names(3, NEW, 2).offered())
                .contains(NEW);
    }

    @Test
    void aClockThatIsSetNeitherEndsACutNorProlongsIt() {
        run(3_000, 3, true);
        run(5_000, 1, false);

        assertThat(scene.clockSet(-3_600).offered()).isEmpty();
        run(2_000, 1, false);
        assertThat(scene.offered()).isEmpty();
        run(2_000, 3, false);
        assertThat(scene.offered()).contains(OLD);
    }
}
