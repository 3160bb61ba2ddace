package org.bolabaden.outrider.core.health.verdicts;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.bolabaden.outrider.core.config.settings.HealthCheckDampingSettings.FlapDamping;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.probe.FailureReason.Kind;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.core.health.probe.ProbeResultDetails;
import org.bolabaden.outrider.core.health.verdicts.BackendHealth.Rules;
import org.bolabaden.outrider.core.health.verdicts.BackendHealth.State;
import org.bolabaden.outrider.core.health.verdicts.BackendHealth.Transitions;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict.Status;
import org.junit.jupiter.api.Test;

class BackendVerdictRulesTest {
    private static final Instant START = Instant.parse("2026-11-22T10:00:00Z");
    private static final InetAddress ADDRESS = InetAddress.ofLiteral("10.0.0.2");
    private static final Rules PLAIN =
            new Rules(new RiseFallThresholds(3, 2), Optional.empty(), false, NeverPassedCheckPolicy.FULL);
    private static final Rules WITH_ISOLATION_GUARD =
            new Rules(new RiseFallThresholds(2, 2), Optional.empty(), true, NeverPassedCheckPolicy.FULL);
    private static final Rules DAMPED = new Rules(
            new RiseFallThresholds(1, 1), Optional.of(FlapDamping.DEFAULT), false, NeverPassedCheckPolicy.FULL);

    private static Instant at(double seconds) {
        return START.plusMillis(Math.round(seconds * 1_000));
    }

    private static BackendHealth after(
            BackendHealth health, Kind failure, ProbeResultDetails seen, double seconds, Rules rules) {
        ProbeResult result = new ProbeResult(
                at(seconds),
                new ProbeResult.Timings(0, 1, 0, 0, 1),
                Optional.ofNullable(failure).map(FailureReason::new),
                Optional.empty(),
                0,
                seen);
        return health.after(result, at(seconds), rules);
    }

    private static BackendHealth passed(BackendHealth health, double seconds, Rules rules) {
        return after(health, null, ProbeResultDetails.NOTHING, seconds, rules);
    }

    private static BackendHealth failed(BackendHealth health, Kind failure, double seconds, Rules rules) {
        return after(health, failure, ProbeResultDetails.NOTHING, seconds, rules);
    }

    private static BackendHealth unknown() {
        return BackendHealth.unverified(START);
    }

    /** Up, down and up again, and down for the second time, all at once: three changes that nothing was forgiven of. */
    private static BackendHealth fallenTwice() {
        BackendHealth health = passed(unknown(), 0, DAMPED);
        health = failed(health, Kind.REFUSED, 0, DAMPED);
        health = passed(health, 0, DAMPED);
        return failed(health, Kind.REFUSED, 0, DAMPED);
    }

    @Test
    void theReasonOfABackendThatStaysDownIsItsLatestFailure() {
        BackendHealth first = failed(unknown(), Kind.TLS, 1, PLAIN);
        BackendHealth later = failed(first, Kind.REFUSED, 5, PLAIN);

        assertThat(later.verdict().reason()).isEqualTo("its health checks keep failing, with a new error: refused");
        assertThat(later.verdict().evidence().lastFailure()).contains(new FailureReason(Kind.REFUSED));
        assertThat(later.verdict().since()).isEqualTo(at(1));
        assertThat(failed(later, Kind.REFUSED, 9, PLAIN).verdict()).isSameAs(later.verdict());
    }

    @Test
    void theFirstCheckDecidesAndTheReasonSaysSo() {
        BackendVerdict up = passed(unknown(), 1, PLAIN).verdict();
        BackendVerdict down = failed(unknown(), Kind.REFUSED, 1, PLAIN).verdict();

        assertThat(up.reason()).isEqualTo("its first check passed");
        assertThat(down.reason()).isEqualTo("its first check failed: refused");
        assertThat(up.rule()).isEqualTo(HealthVerdictReason.FIRST_CHECK);
        assertThat(down.rule()).isEqualTo(HealthVerdictReason.FIRST_CHECK);
        assertThat(up.since()).isEqualTo(at(1));
        assertThat(down.since()).isEqualTo(at(1));
    }

    @Test
    void whatACommandSaidIsInTheReasonAndSilenceIsNot() {
        ProbeResultDetails words = new ProbeResultDetails(Optional.empty(), Optional.of("disk full"), true);
        ProbeResultDetails wordless = new ProbeResultDetails(Optional.empty(), Optional.of(""), true);

        assertThat(after(unknown(), Kind.REFUSED, words, 0, PLAIN).verdict().reason())
                .isEqualTo("its first check failed: refused (disk full)");
        assertThat(after(unknown(), Kind.REFUSED, wordless, 0, PLAIN).verdict().reason())
                .isEqualTo("its first check failed: refused");
    }

    @Test
    void aBackendThatComesBackSaysByHowManyChecksAndSinceWhen() {
        BackendHealth health = failed(unknown(), Kind.REFUSED, 0, PLAIN);
        health = passed(health, 1, PLAIN);
        assertThat(health.verdict().since()).isEqualTo(at(0));

        BackendVerdict verdict = passed(health, 2, PLAIN).verdict();

        assertThat(verdict.reason()).isEqualTo("2 checks in a row passed");
        assertThat(verdict.rule()).isEqualTo(HealthVerdictReason.RISE);
        assertThat(verdict.since()).isEqualTo(at(2));
        assertThat(verdict.evidence().lastFailure()).contains(new FailureReason(Kind.REFUSED));
    }

    @Test
    void aBackendThatServedBeforeIsUpSinceThenWhenACheckHasPassed() {
        BackendHealth health = failed(BackendHealth.adopted(START, ADDRESS), Kind.REFUSED, 1, PLAIN);

        BackendVerdict verdict = passed(health, 2, PLAIN).verdict();

        assertThat(verdict.reason()).isEqualTo("it was serving when Outrider started, and a check has passed since");
        assertThat(verdict.rule()).isEqualTo(HealthVerdictReason.FIRST_CHECK);
        assertThat(verdict.since()).isEqualTo(START);
    }

    @Test
    void aBackendThatComesAndGoesIsHeldDownAndSaysHowMuchIsAgainstIt() {
        BackendVerdict verdict = fallenTwice().verdict();

        assertThat(verdict.status()).isEqualTo(Status.DOWN);
        assertThat(verdict.rule()).isEqualTo(HealthVerdictReason.FALL);
        assertThat(verdict.evidence().penalty()).isEqualTo(3_000);
        assertThat(verdict.reason())
                .isEqualTo("1 checks in a row failed, the last: refused; it is flapping (flap penalty 3000 of 4000),"
                        + " so that it stays out even when its checks pass");
    }

    @Test
    void aBackendThatIsHeldSaysWhenItIsTrustedAgain() {
        BackendVerdict verdict = passed(fallenTwice(), 0, DAMPED).verdict();

        assertThat(verdict.status()).isEqualTo(Status.HELD);
        assertThat(verdict.rule()).isEqualTo(HealthVerdictReason.FLAP);
        assertThat(verdict.evidence().heldDownSince()).contains(START);
        assertThat(verdict.reason())
                .isEqualTo("its checks pass, but it is flapping (flap penalty 4000 of 4000): it returns to"
                        + " service when the penalty is below"
                        + " 1500, in 128 s if it stays up");
    }

    @Test
    void aBackendThatStayedUpIsReleasedAndSaysForHowLongItWasHeld() {
        BackendHealth held = passed(fallenTwice(), 0, DAMPED);
        assertThat(passed(held, 127, DAMPED).verdict()).isEqualTo(held.verdict());

        BackendVerdict verdict = passed(held, 127.5, DAMPED).verdict();

        assertThat(verdict.status()).isEqualTo(Status.UP);
        assertThat(verdict.rule()).isEqualTo(HealthVerdictReason.FLAP);
        assertThat(verdict.reason()).isEqualTo("it has stopped flapping and returns to service, after 128 s");
    }

    @Test
    void aHoldThatLastedNoTimeIsSaidToHaveLastedASecond() {
        // Turned off while it is held: nothing is held any more.
        BackendVerdict verdict =
                passed(passed(fallenTwice(), 0, DAMPED), 0, PLAIN).verdict();

        assertThat(verdict.reason()).isEqualTo("it has stopped flapping and returns to service, after 1 s");
    }

    @Test
    void aBackendThatFailsWhileItIsHeldIsNoEventAndIsNotCounted() {
        BackendHealth held = passed(fallenTwice(), 0, DAMPED);

        BackendHealth down = failed(held, Kind.REFUSED, 1, DAMPED);

        assertThat(down.verdict().status()).isEqualTo(Status.DOWN);
        assertThat(down.transitions()).isEqualTo(held.transitions()).isEqualTo(new Transitions(2, 2));
    }

    @Test
    void aSuspectedBackendIsUpSinceWhenItWasAndTheReasonSaysWhyItIsHeld() {
        BackendHealth health = passed(unknown(), 0, WITH_ISOLATION_GUARD);
        health = failed(
                failed(health, Kind.CONNECT_TIMEOUT, 1, WITH_ISOLATION_GUARD),
                Kind.CONNECT_TIMEOUT,
                2,
                WITH_ISOLATION_GUARD);

        assertThat(health.state()).isEqualTo(new State.Suspected());
        assertThat(health.verdict().since()).isEqualTo(at(0));
        assertThat(health.verdict().rule()).isEqualTo(HealthVerdictReason.ISOLATION);
        assertThat(health.verdict().reason())
                .isEqualTo("2 checks in a row failed, the last: connect_timeout; but no other host has"
                        + " responded since, so this node may be isolated: the backend keeps its state");
    }

    @Test
    void aSuspicionIsToldOnceHoweverManyChecksFollow() {
        BackendHealth health = passed(unknown(), 0, WITH_ISOLATION_GUARD);
        health = failed(
                failed(health, Kind.CONNECT_TIMEOUT, 1, WITH_ISOLATION_GUARD),
                Kind.CONNECT_TIMEOUT,
                2,
                WITH_ISOLATION_GUARD);

        assertThat(failed(health, Kind.UNREACHABLE, 3, WITH_ISOLATION_GUARD).verdict())
                .isSameAs(health.verdict());
    }

    @Test
    void aSuspectedBackendThatAnswersIsWhatItWas() {
        BackendHealth before = passed(unknown(), 0, WITH_ISOLATION_GUARD);
        BackendHealth health = failed(
                failed(before, Kind.CONNECT_TIMEOUT, 1, WITH_ISOLATION_GUARD),
                Kind.CONNECT_TIMEOUT,
                2,
                WITH_ISOLATION_GUARD);

        BackendHealth cleared = passed(health, 3, WITH_ISOLATION_GUARD);

        assertThat(cleared.state()).isEqualTo(new State.Up());
        assertThat(cleared.verdict()).isEqualTo(before.verdict());
        assertThat(cleared.silence()).isEmpty();
    }

    @Test
    void aSuspectedBackendThatRefusesIsDownByItsOwnWord() {
        BackendHealth health = passed(unknown(), 0, WITH_ISOLATION_GUARD);
        health = failed(
                failed(health, Kind.CONNECT_TIMEOUT, 1, WITH_ISOLATION_GUARD),
                Kind.CONNECT_TIMEOUT,
                2,
                WITH_ISOLATION_GUARD);

        BackendVerdict verdict =
                failed(health, Kind.REFUSED, 3, WITH_ISOLATION_GUARD).verdict();

        assertThat(verdict.status()).isEqualTo(Status.DOWN);
        assertThat(verdict.reason()).isEqualTo("2 checks in a row failed, the last: refused");
        assertThat(Duration.between(START, verdict.since())).isEqualTo(Duration.ofSeconds(3));
    }
}
