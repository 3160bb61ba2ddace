package org.bolabaden.outrider.core.health.verdicts;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.TestBackends;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BusyBackendDetectorTest implements BusyBackendProber {
    private static final Backend ONE = TestBackends.peer("shop", "node1", 80);
    private static final Backend TWO = TestBackends.peer("shop", "node2", 80);

    private final List<Backend> askedSoon = new ArrayList<>();
    private final CompletableFuture<Boolean> patientCheck = new CompletableFuture<>();
    private Instant now = Instant.parse("2027-01-01T10:00:00Z");
    private final HealthTracker tracker = new HealthTracker(
            HealthTracker.Settings.of(NodeSettings.HealthChecks.DEFAULT),
            () -> now,
            () -> 0.5,
            _ -> {},
            new NobodyElsewhere(),
            ReducedCheckFrequencyPolicy.CLOSE,
            this);

    @Override
    public boolean soon(Backend backend) {
        return askedSoon.add(backend);
    }

    @Override
    public CompletionStage<Boolean> passesWithin(Backend backend, Duration timeout) {
        return patientCheck;
    }

    @BeforeEach
    void bothPass() {
        tracker.replace(List.of(ONE, TWO));
        passes(ONE);
        passes(TWO);
    }

    private void checked(Backend backend, long millis, Optional<FailureReason.Kind> failure) {
        Instant began = now;
        now = now.plusMillis(millis);
        long nanos = millis * 1_000_000;
        tracker.onResult(
                backend,
                new ProbeResult(
                        began,
                        new ProbeResult.Timings(0, 1, 0, nanos, nanos),
                        failure.map(FailureReason::new),
                        Optional.of(new InetSocketAddress(InetAddress.ofLiteral("10.0.0.2"), 80)),
                        0));
    }

    private void passes(Backend backend) {
        checked(backend, 2, Optional.empty());
    }

    private void timesOut(Backend backend, int times) {
        IntStream.range(0, times).forEach(_ -> checked(backend, 500, Optional.of(FailureReason.Kind.RESPONSE_TIMEOUT)));
    }

    private void timesOutBesideAPromptPeer(int times) {
        for (int time = 0; time < times; time++) {
            timesOut(ONE, 1);
            passes(TWO);
        }
    }

    private BackendVerdict verdict() {
        return tracker.verdicts().get(ONE.id());
    }

    @Test
    void aServerThatFreezesGoesOutAtItsThirdCheckThoughItAnsweredJustBefore() {
        Instant before = now.minusMillis(1);
        timesOutBesideAPromptPeer(2);
        tracker.answeredClient(ONE.id(), before);
        timesOutBesideAPromptPeer(1);

        assertThat(verdict().up()).isFalse();
    }

    @Test
    void aServerStaysWhileItAnswersClientsAndGoesWhenItFallsSilent() {
        for (int check = 0; check < 60; check++) {
            timesOutBesideAPromptPeer(1);
            tracker.answeredClient(ONE.id(), now);
            assertThat(verdict().up()).isTrue();
        }
        assertThat(tracker.busy()).containsExactly(ONE.id());

        timesOutBesideAPromptPeer(7);

        assertThat(verdict().up()).isFalse();
        assertThat(tracker.busy()).isEmpty();
    }

    @Test
    void withoutCountersALateAnswerToAPatientCheckShowsLife() {
        timesOutBesideAPromptPeer(2);
        patientCheck.complete(true);
        timesOutBesideAPromptPeer(1);
        assertThat(verdict().rule()).isEqualTo(HealthVerdictReason.BUSY);

        passes(ONE);
        assertThat(verdict().reason()).isEqualTo("its checks pass in time again");
    }

    @Test
    void aWrongAnswerTakesEvenABusyServerOut() {
        timesOut(ONE, 3);
        for (int check = 0; check < 3; check++) {
            tracker.answeredClient(ONE.id(), now);
            checked(ONE, 2, Optional.of(FailureReason.Kind.STATUS));
        }

        assertThat(verdict().up()).isFalse();
    }

    @Test
    void serversThatAllStallStayForTenSeconds() {
        timesOut(ONE, 19);
        assertThat(askedSoon).containsExactly(TWO);
        assertThat(verdict().reason()).endsWith("the other backends are as slow");

        timesOut(ONE, 1);
        assertThat(verdict().up()).isFalse();
    }

    @Test
    void theOnlySurvivorStaysForTenSeconds() {
        timesOutBesideAPromptPeer(3);

        timesOut(TWO, 19);
        assertThat(tracker.busy()).containsExactly(TWO.id());

        timesOut(TWO, 1);
        assertThat(tracker.verdicts().values()).noneMatch(BackendVerdict::up);
    }

    @Test
    void onePassBringsAServerBackIfItsPeersAreBusy() {
        timesOutBesideAPromptPeer(3);
        timesOut(TWO, 2);
        tracker.answeredClient(TWO.id(), now);
        timesOut(TWO, 1);

        passes(ONE);

        assertThat(verdict())
                .returns(true, BackendVerdict::up)
                .returns(HealthVerdictReason.NEEDED, BackendVerdict::rule);
    }

    @ParameterizedTest
    @CsvSource({"2, UP", "6, UP", "20, HELD"})
    void shortPausesStartNoFlappingAndLongHangsDo(int timeouts, BackendVerdict.Status inTheEnd) {
        for (int pause = 0; pause < 10; pause++) {
            timesOutBesideAPromptPeer(timeouts);
            passes(ONE);
            passes(ONE);
        }

        assertThat(verdict().status()).isEqualTo(inTheEnd);
    }
}
