package org.bolabaden.outrider.core.health.verdicts;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.probe.FailureReason.Kind;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.core.health.probe.ProbeResultDetails;
import org.bolabaden.outrider.core.health.verdicts.BackendHealth.Rules;
import org.bolabaden.outrider.core.health.verdicts.BackendHealth.State;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict.Status;
import org.junit.jupiter.api.Test;

class BackendHealthTest {
    private static final Instant START = Instant.parse("2026-11-22T10:00:00Z");
    private static final String SERVED = "10.0.0.99";
    private static final String CHECKED = "10.0.0.2";
    private static final Rules WITH_ISOLATION_GUARD =
            new Rules(new RiseFallThresholds(2, 2), Optional.empty(), true, NeverPassedCheckPolicy.FULL);

    private static Instant at(long seconds) {
        return START.plusSeconds(seconds);
    }

    private static ProbeResult result(Kind failure, ProbeResultDetails seen, Instant when) {
        return new ProbeResult(
                when,
                new ProbeResult.Timings(0, 2_000_000, 0, 0, 1),
                Optional.ofNullable(failure).map(FailureReason::new),
                Optional.of(new InetSocketAddress(InetAddress.ofLiteral(CHECKED), 80)),
                0,
                seen);
    }

    private static BackendHealth after(BackendHealth health, Kind failure, long seconds) {
        return health.after(
                result(failure, ProbeResultDetails.NOTHING, at(seconds)), at(seconds), WITH_ISOLATION_GUARD);
    }

    private static BackendHealth up() {
        return after(BackendHealth.unverified(START), null, 0);
    }

    private static BackendHealth suspected(BackendHealth health) {
        return after(after(health, Kind.CONNECT_TIMEOUT, 1), Kind.CONNECT_TIMEOUT, 2);
    }

    private static BackendHealth adopted() {
        return BackendHealth.adopted(START, InetAddress.ofLiteral(SERVED));
    }

    private static ReachabilityEvidence answered(Instant asked) {
        return new ReachabilityEvidence("node3", asked, asked.plusMillis(1));
    }

    @Test
    void aBackendThatWasDownHasRecoveredSinceItIsUp() {
        BackendHealth down = after(after(up(), Kind.REFUSED, 1), Kind.REFUSED, 2);

        assertThat(down.recovered()).isEmpty();
        assertThat(after(after(down, null, 3), null, 4).recovered()).contains(at(4));
    }

    @Test
    void aNameThatComesToLeadToForbiddenLoopbackEndsItAtOnceAndOfAllWhoServed() {
        ProbeResult forbidden = new ProbeResult(
                at(1),
                new ProbeResult.Timings(0, 0, 0, 0, 0),
                Optional.of(new FailureReason(Kind.DNS, "loopback")),
                Optional.empty(),
                0);
        NeverPassedCheckPolicy none = new NeverPassedCheckPolicy(false, Optional.empty());
        Rules unproven = new Rules(new RiseFallThresholds(3, 2), Optional.empty(), true, none);

        for (BackendHealth before : new BackendHealth[] {up(), adopted(), BackendHealth.unverified(START)}) {
            BackendVerdict verdict = before.after(forbidden, at(1), unproven).verdict();

            assertThat(verdict.isForbidden()).isTrue();
            assertThat(verdict.doubtful()).isFalse();
        }
        BackendHealth refused = after(after(up(), Kind.REFUSED, 1), Kind.REFUSED, 2);
        assertThat(refused.after(forbidden, at(3), WITH_ISOLATION_GUARD).verdict())
                .as("one that is down already")
                .isNotEqualTo(refused.verdict())
                .returns(true, BackendVerdict::isForbidden);
    }

    @Test
    void aBackendThatWasNeverDownHasNothingToRecoverFrom() {
        assertThat(up().recovered()).isEmpty();
        assertThat(adopted().recovered()).isEmpty();
    }

    @Test
    void theLastCheckTellsUntilWhenTheCertificateIsValid() {
        ProbeResultDetails certificate = new ProbeResultDetails(Optional.of(at(99)), Optional.empty(), false);
        BackendHealth seen = up().after(result(null, certificate, at(1)), at(1), WITH_ISOLATION_GUARD);

        assertThat(seen.certificateExpiry()).contains(at(99));
        assertThat(after(seen, null, 2).certificateExpiry()).isEmpty();
        assertThat(BackendHealth.unverified(START).certificateExpiry()).isEmpty();
    }

    @Test
    void howFastItWasIsForgottenOnceItIsDown() {
        BackendHealth fast = up();
        assertThat(fast.latency().average()).isEqualTo(Duration.ofMillis(2));

        BackendHealth falling = after(fast, Kind.REFUSED, 1);

        assertThat(falling.latency()).as("still serving").isEqualTo(fast.latency());
        assertThat(after(falling, Kind.REFUSED, 2).latency()).isEqualTo(HealthCheckLatency.UNKNOWN);
    }

    @Test
    void sessionsOfAnAdoptedBackendStayWhereTheyGoWhileItIsSuspected() {
        BackendHealth suspected = suspected(adopted());
        assertThat(suspected.verdict().address()).contains(InetAddress.ofLiteral(SERVED));

        BackendHealth again = after(suspected, Kind.CONNECT_TIMEOUT, 3);

        assertThat(again.state()).isEqualTo(new State.Suspected());
        assertThat(again.verdict().address()).contains(InetAddress.ofLiteral(SERVED));
        assertThat(after(again, null, 4).verdict().address()).contains(InetAddress.ofLiteral(CHECKED));
    }

    @Test
    void aSuspectedBackendThatPassedOnceIsWhereItsChecksGo() {
        ProbeResult elsewhere = new ProbeResult(
                at(3),
                new ProbeResult.Timings(0, 0, 0, 0, 1),
                Optional.of(new FailureReason(Kind.CONNECT_TIMEOUT)),
                Optional.of(new InetSocketAddress(InetAddress.ofLiteral("10.0.0.3"), 80)),
                0);

        BackendHealth moved = suspected(up()).after(elsewhere, at(3), WITH_ISOLATION_GUARD);

        assertThat(moved.verdict().address()).contains(InetAddress.ofLiteral("10.0.0.3"));
    }

    @Test
    void itIsUnheardFromItsFirstSilentFailureUntilAnybodyAnswers() {
        assertThat(up().failedWithoutEvidence()).as("it answers").isFalse();

        BackendHealth silent = after(up(), Kind.CONNECT_TIMEOUT, 1);
        assertThat(silent.failedWithoutEvidence()).isTrue();

        assertThat(silent.afterEvidence(answered(at(0)), at(1), WITH_ISOLATION_GUARD)
                        .failedWithoutEvidence())
                .as("asked before it fell silent")
                .isTrue();
        assertThat(silent.afterEvidence(answered(at(1)), at(1), WITH_ISOLATION_GUARD)
                        .failedWithoutEvidence())
                .isFalse();
    }

    @Test
    void anAnswerAtOnceTakesASuspectedBackendDown() {
        BackendHealth down = suspected(up()).afterEvidence(answered(at(1)), at(2), WITH_ISOLATION_GUARD);

        assertThat(down.state()).isEqualTo(new State.Down());
        assertThat(down.verdict().status()).isEqualTo(Status.DOWN);
        assertThat(down.transitions().down()).isEqualTo(1);
    }

    @Test
    void anAnswerToALateQuestionClearsASuspectedBackend() {
        BackendHealth before = up();

        BackendHealth cleared = suspected(before).afterEvidence(answered(at(9)), at(9), WITH_ISOLATION_GUARD);

        assertThat(cleared.state()).isEqualTo(new State.Up());
        assertThat(cleared.verdict()).isEqualTo(before.verdict());
        assertThat(cleared.silence()).isEmpty();
    }

    @Test
    void theAnswerIsThatOfTheLastCheck() {
        ProbeResult login =
                new ProbeResult(at(1), new ProbeResult.Timings(0, 0, 0, 0, 0), Optional.empty(), Optional.empty(), 401);

        assertThat(up().after(login, at(1), WITH_ISOLATION_GUARD).lastStatus()).isEqualTo(401);
    }
}
