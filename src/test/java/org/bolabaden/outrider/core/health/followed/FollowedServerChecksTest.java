package org.bolabaden.outrider.core.health.followed;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Optional;
import org.bolabaden.outrider.core.health.followed.HaproxyServerReport.Outcome;
import org.bolabaden.outrider.core.health.followed.HaproxyServerReport.State;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.junit.jupiter.api.Test;

class FollowedServerChecksTest {
    private static final ProbeResult PASSED = new ProbeResult(
            Instant.EPOCH, new ProbeResult.Timings(0, 0, 0, 0, 0), Optional.empty(), Optional.empty(), 0);
    private static final ProbeResult REFUSED = PASSED.failing(new FailureReason(FailureReason.Kind.REFUSED));
    private static final ProbeResult WRONG = PASSED.failing(new FailureReason(FailureReason.Kind.STATUS, "404"));
    private static final HaproxyServerReport WELL = report(State.UP, Outcome.PASSED);
    private static final HaproxyServerReport DEAD = report(State.DOWN, Outcome.NO_CONNECTION);

    private final FollowedServerChecks checks = new FollowedServerChecks();

    private static HaproxyServerReport report(State state, Outcome response) {
        return new HaproxyServerReport(state, response, HaproxyServerReport.Purpose.HEALTH, "");
    }

    @Test
    void haproxyDecidesAloneAboutAServerThatOutriderHasNeverReached() {
        assertThat(checks.weigh(REFUSED, WELL).passed()).isTrue();
        assertThat(checks.weigh(REFUSED, DEAD).failure().orElseThrow().isFromHaproxy())
                .isTrue();
    }

    @Test
    void aCheckThatHasNeverPassedStillFindsAClosedPort() {
        assertThat(checks.weigh(WRONG, WELL).passed()).isTrue();
        assertThat(checks.weigh(REFUSED, WELL)).isEqualTo(REFUSED);
    }

    @Test
    void neitherOutridersOwnHoldNorAnOlderReportKeepsARecoveredServerDown() {
        checks.weigh(PASSED, WELL);
        checks.weigh(REFUSED, WELL);

        assertThat(checks.weigh(PASSED, report(State.DOWN, Outcome.PASSED)).passed())
                .isTrue();
        assertThat(checks.weigh(PASSED, DEAD).passed()).isTrue();
        checks.weigh(PASSED, WELL);
        assertThat(checks.weigh(PASSED, DEAD).passed()).isFalse();
    }

    @Test
    void aNeedlessConnectionIsNotRepeatedSoon() {
        checks.weigh(PASSED, WELL);
        assertThat(checks.needsConnection()).isFalse();
        checks.doubt(false, Instant.EPOCH);
        assertThat(checks.needsConnection()).isTrue();
        checks.weigh(PASSED, WELL);

        checks.doubt(false, Instant.EPOCH.plusSeconds(29));
        assertThat(checks.needsConnection()).isFalse();
        checks.doubt(false, Instant.EPOCH.plusSeconds(30));
        assertThat(checks.needsConnection()).isTrue();
    }
}
