package org.bolabaden.outrider.core.health.verdicts;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Optional;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.probe.FailureReason.Kind;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.core.health.probe.ProbeResultDetails;
import org.junit.jupiter.api.Test;

class ReachabilityEvidenceTest {
    private static final ProbeResultDetails SAID = new ProbeResultDetails(Optional.empty(), Optional.of("OK"), true);

    private static ProbeResult result(Kind failure, ProbeResultDetails details) {
        return new ProbeResult(
                Instant.EPOCH,
                new ProbeResult.Timings(0, 0, 0, 0, 1),
                Optional.ofNullable(failure).map(FailureReason::new),
                Optional.empty(),
                0,
                details);
    }

    private static Optional<ReachabilityEvidence> evidence(ProbeResult result) {
        return ReachabilityEvidence.of("node2", result, Instant.EPOCH);
    }

    @Test
    void whoAnswersInWhateverWayWasHeard() {
        assertThat(evidence(result(null, ProbeResultDetails.NOTHING))).isPresent();
        assertThat(evidence(result(Kind.REFUSED, ProbeResultDetails.NOTHING))).isPresent();
        assertThat(evidence(result(Kind.STATUS, ProbeResultDetails.NOTHING))).isPresent();
        assertThat(evidence(result(Kind.CONNECT_TIMEOUT, ProbeResultDetails.NOTHING)))
                .isEmpty();
    }

    @Test
    void whatACommandSaysOfAHostIsNoWordFromThatHost() {
        assertThat(evidence(result(null, SAID))).isEmpty();
        assertThat(evidence(result(Kind.EXEC, SAID))).isEmpty();
    }

    @Test
    void aCommandThatFailsMayFailForWantOfTheNetwork() {
        assertThat(ReachabilityEvidence.silent(result(Kind.EXEC, SAID))).isTrue();
        assertThat(ReachabilityEvidence.silent(result(Kind.RESPONSE_TIMEOUT, SAID)))
                .isTrue();
        assertThat(ReachabilityEvidence.silent(result(Kind.RESPONSE_TIMEOUT, ProbeResultDetails.NOTHING)))
                .isFalse();
        assertThat(ReachabilityEvidence.silent(result(null, SAID))).isFalse();
    }

    @Test
    void whoAnswersIsHeardWhenTheConnectionStoodOrElseWhenTheCheckEnded() {
        Instant finished = Instant.EPOCH.plusSeconds(3);
        ProbeResult connected = new ProbeResult(
                Instant.EPOCH,
                new ProbeResult.Timings(0, 1_000_000, 0, 0, 3_000_000_000L),
                Optional.empty(),
                Optional.empty(),
                200);

        assertThat(ReachabilityEvidence.of("node2", connected, finished))
                .contains(new ReachabilityEvidence("node2", Instant.EPOCH, Instant.EPOCH.plusMillis(1)));
        assertThat(ReachabilityEvidence.of("node2", result(Kind.REFUSED, ProbeResultDetails.NOTHING), finished))
                .contains(new ReachabilityEvidence("node2", Instant.EPOCH, finished));
    }
}
