package org.bolabaden.outrider.core.health.followed;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.support.observe.ResponseCounts;
import org.junit.jupiter.api.Test;

class EarlyMarkDownPolicyTest {
    private static final HealthCheckDefinition CHECK = new HealthCheckDefinition.Tcp(
            new HealthCheckDefinition.Schedule(Duration.ofSeconds(2), Duration.ofSeconds(1)));
    private static final ProbeResult PASSED = new ProbeResult(
            Instant.EPOCH, new ProbeResult.Timings(0, 0, 0, 0, 0), Optional.empty(), Optional.empty(), 0);

    private final EarlyMarkDownPolicy policy = new EarlyMarkDownPolicy();

    private boolean holdsBackTheThird(FailureReason.Kind failure) {
        ProbeResult failed = PASSED.failing(new FailureReason(failure));
        policy.holdsBack(CHECK, PASSED, true, 3);
        assertThat(policy.holdsBack(CHECK, failed, true, 3)).isFalse();
        assertThat(policy.holdsBack(CHECK, failed, true, 3)).isFalse();
        return policy.holdsBack(CHECK, failed, true, 3);
    }

    @Test
    void aClosedPortAndALostRoleNeedNoClient() {
        assertThat(holdsBackTheThird(FailureReason.Kind.REFUSED)).isFalse();
        assertThat(holdsBackTheThird(FailureReason.Kind.ABSENT)).isFalse();
    }

    @Test
    void aWrongStatusCountsOnceThreeRequestsInARowHaveFailed() {
        assertThat(holdsBackTheThird(FailureReason.Kind.STATUS)).isTrue();

        assertThat(policy.count(new ResponseCounts(90, 5, 0, 0))).isFalse();
        assertThat(policy.count(new ResponseCounts(90, 7, 0, 0))).isFalse();
        assertThat(policy.count(new ResponseCounts(90, 8, 0, 0))).isTrue();
        assertThat(holdsBackTheThird(FailureReason.Kind.STATUS)).isFalse();

        policy.count(new ResponseCounts(91, 8, 0, 0));
        assertThat(holdsBackTheThird(FailureReason.Kind.STATUS)).isTrue();
    }

    @Test
    void aTimeoutCountsWhileAClientWaits() {
        assertThat(holdsBackTheThird(FailureReason.Kind.RESPONSE_TIMEOUT)).isTrue();

        policy.count(new ResponseCounts(0, 0, 0, 1));

        assertThat(holdsBackTheThird(FailureReason.Kind.RESPONSE_TIMEOUT)).isFalse();
    }
}
