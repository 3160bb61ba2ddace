package org.bolabaden.outrider.core.health.verdicts;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Optional;
import org.bolabaden.outrider.core.health.verdicts.TimeoutStreak.Weight;
import org.junit.jupiter.api.Test;

class TimeoutStreakTest {
    private static final Instant NOW = Instant.parse("2026-11-28T10:00:00Z");
    private static final BackendVerdict UP =
            new BackendVerdict(BackendVerdict.Status.UP, NOW, "a test says so", Optional.empty());
    private static final TimeoutStreak ROW = TimeoutStreak.begun(NOW, UP);

    /** Evidence that node2 was asked at that time and answered at once. */
    private static ReachabilityEvidence answered(Instant asked) {
        return new ReachabilityEvidence("node2", asked, asked.plusMillis(1));
    }

    @Test
    void whileNobodyIsHeardNothingIsKnown() {
        assertThat(ROW.weight(NOW.plusSeconds(9))).isEqualTo(Weight.UNKNOWN);
        assertThat(ROW.with(answered(NOW.minusNanos(1))))
                .as("asked before it began")
                .isEqualTo(ROW);
    }

    @Test
    void anAnswerToWhatWasAskedSinceProvesThatTheNetworkWorked() {
        assertThat(ROW.with(answered(NOW)).worked()).contains(NOW);
        assertThat(ROW.with(answered(NOW)).weight(NOW)).isEqualTo(Weight.COUNTS);
    }

    @Test
    void theFirstProofStands() {
        TimeoutStreak proven = ROW.with(answered(NOW));

        assertThat(proven.with(answered(NOW.plusSeconds(9)))).isEqualTo(proven);
    }

    @Test
    void aNetworkThatWorkedBeforeTheLastCheckBeganMakesTheRowCount() {
        Instant lastBegan = NOW.plusSeconds(2);

        assertThat(ROW.with(answered(lastBegan)).weight(lastBegan)).isEqualTo(Weight.COUNTS);
        assertThat(ROW.with(answered(lastBegan.plusNanos(1))).weight(lastBegan)).isEqualTo(Weight.WORTHLESS);
    }

    @Test
    void whoIsHeardAtOnceCountsHoweverSoonTheLastCheckBegan() {
        Instant prompt = NOW.plus(TimeoutStreak.PROMPT);

        assertThat(ROW.with(answered(prompt)).weight(NOW)).isEqualTo(Weight.COUNTS);
        assertThat(ROW.with(answered(prompt.plusNanos(1))).weight(NOW)).isEqualTo(Weight.WORTHLESS);
    }

    @Test
    void anAnswerThatTookASecondProvesTheNetworkAtItsEndAlone() {
        ReachabilityEvidence prompt = new ReachabilityEvidence("node2", NOW, NOW.plusMillis(999));
        ReachabilityEvidence sentAgain = new ReachabilityEvidence("node2", NOW, NOW.plusSeconds(1));

        assertThat(ROW.with(prompt).worked()).contains(NOW);
        assertThat(ROW.with(sentAgain).worked()).contains(NOW.plusSeconds(1));
    }
}
