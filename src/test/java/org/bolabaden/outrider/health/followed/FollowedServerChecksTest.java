package org.bolabaden.outrider.health.followed;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Optional;
import org.bolabaden.outrider.health.followed.HaproxyServerReport.Answer;
import org.bolabaden.outrider.health.followed.HaproxyServerReport.State;
import org.bolabaden.outrider.health.probe.FailureReason;
import org.bolabaden.outrider.health.probe.ProbeResult;
import org.junit.jupiter.api.Test;

class FollowedServerChecksTest {
    private static final ProbeResult PASSED = new ProbeResult(
            Instant.EPOCH, new ProbeResult.Timings(0, 0, 0, 0, 0), Optional.empty(), Optional.empty(), 0);
    private static final ProbeResult REFUSED = PASSED.failing(new FailureReason(FailureReason.Kind.REFUSED));
    private static final ProbeResult WRONG = PASSED.failing(new FailureReason(FailureReason.Kind.STATUS, "404"));
    private static final HaproxyServerReport WELL = report(State.UP, Answer.PASSED);
    private static final HaproxyServerReport DEAD = report(State.DOWN, Answer.NO_CONNECTION);

    private final FollowedServerChecks evidence = new FollowedServerChecks();

    private static HaproxyServerReport report(State state, Answer response) {
        return new HaproxyServerReport(state, response, HaproxyServerReport.Question.HEALTH, "");
    }

    @Test
    void haproxyDecidesAloneAboutAServerThatOutriderHasNeverReached() {
        assertThat(evidence.weigh(REFUSED, WELL).passed()).isTrue();
        assertThat(evidence.weigh(REFUSED, DEAD).failure().orElseThrow().isFromHaproxy())
                .isTrue();
    }

    @Test
    void aCheckThatHasNeverPassedStillFindsAClosedPort() {
        assertThat(evidence.weigh(WRONG, WELL).passed()).isTrue();
        assertThat(evidence.weigh(REFUSED, WELL)).isEqualTo(REFUSED);
    }

    @Test
    void neitherOutridersOwnHoldNorAnOlderReportKeepsARecoveredServerDown() {
        evidence.weigh(PASSED, WELL);
        evidence.weigh(REFUSED, WELL);

        assertThat(evidence.weigh(PASSED, report(State.DOWN, Answer.PASSED)).passed())
                .isTrue();
        assertThat(evidence.weigh(PASSED, DEAD).passed()).isTrue();
        evidence.weigh(PASSED, WELL);
        assertThat(evidence.weigh(PASSED, DEAD).passed()).isFalse();
    }

    @Test
    void aNeedlessConnectionIsNotRepeatedSoon() {
        evidence.weigh(PASSED, WELL);
        assertThat(evidence.needsConnection()).isFalse();
        evidence.doubt(false, Instant.EPOCH);
        assertThat(evidence.needsConnection()).isTrue();
        evidence.weigh(PASSED, WELL);

        evidence.doubt(false, Instant.EPOCH.plusSeconds(29));
        assertThat(evidence.needsConnection()).isFalse();
        evidence.doubt(false, Instant.EPOCH.plusSeconds(30));
        assertThat(evidence.needsConnection()).isTrue();
    }
}
