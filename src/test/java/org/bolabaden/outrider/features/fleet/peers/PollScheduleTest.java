package org.bolabaden.outrider.features.fleet.peers;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.bolabaden.outrider.features.fleet.peers.PollSchedule.Outcome;
import org.junit.jupiter.api.Test;

class PollScheduleTest {
    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final Duration AT_ONCE = Duration.ofMillis(5);
    private static final PollSchedule WAITING = new PollSchedule(INTERVAL, true);

    @Test
    void whoHasWaitedIsAskedAgainAtOnceAndWhoHasNotAfterTheInterval() {
        assertThat(WAITING.pause(Outcome.SAME, Outcome.SAME, INTERVAL.plus(AT_ONCE)))
                .isZero();
        assertThat(WAITING.pause(Outcome.SAME, Outcome.SAME, AT_ONCE)).isEqualTo(INTERVAL.minus(AT_ONCE));
    }

    @Test
    void whoeverReportedAChangeIsSoonAskedForMore() {
        assertThat(WAITING.pause(Outcome.SAME, Outcome.NEWS, AT_ONCE)).isEqualTo(PollSchedule.MIN);
    }

    @Test
    void aPeerThatAnswersEarlyRightAfterItsChangeIsSoonAskedAgain() {
        assertThat(WAITING.pause(Outcome.NEWS, Outcome.SAME, AT_ONCE)).isEqualTo(PollSchedule.MIN);
    }

    @Test
    void nobodyWaitsWhereNothingIsDiscoveredOrNothingIsKnown() {
        assertThat(new PollSchedule(INTERVAL, false).timeout(true)).isZero();
        assertThat(new PollSchedule(INTERVAL, false).pause(Outcome.SAME, Outcome.NEWS, AT_ONCE))
                .isEqualTo(INTERVAL);
        assertThat(WAITING.timeout(false)).isZero();
    }

    /** Whatever it answers, and however fast: a peer that is broken is not asked without end. */
    @Property
    void aPeerIsAskedTenTimesASecondAtTheMostAndOnceAnIntervalAtTheLeast(
            @ForAll boolean waiting,
            @ForAll @Size(min = 1, max = 50) List<Outcome> responses,
            @ForAll @IntRange(min = 0, max = 4_000) int millis) {
        PollSchedule pace = new PollSchedule(INTERVAL, waiting);
        Duration took = Duration.ofMillis(millis);
        Outcome before = Outcome.FAILED;
        for (Outcome response : responses) {
            Duration pause = pace.pause(before, response, took);
            before = response;

            assertThat(pause).isBetween(Duration.ZERO, INTERVAL);
            assertThat(pause.plus(took)).isGreaterThanOrEqualTo(PollSchedule.MIN);
        }
    }
}
