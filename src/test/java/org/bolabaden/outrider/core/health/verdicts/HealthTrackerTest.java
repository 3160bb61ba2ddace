package org.bolabaden.outrider.core.health.verdicts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.core.config.TestBackends.peer;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.TestBackends;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict.Status;
import org.bolabaden.outrider.core.health.verdicts.HealthTracker.Settings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HealthTrackerTest {
    private static final Instant NOW = Instant.parse("2026-11-22T10:00:00Z");
    private static final Backend BACKEND = peer("redis", "node2", 6379);
    private static final Settings JUDGEMENT = new Settings(
            new RiseFallThresholds(3, 2),
            new CheckInterval(Duration.ofMillis(250), 0, Optional.empty()),
            Optional.empty(),
            true);

    private static final Map<BackendId, InetAddress> SERVING = Map.of(BACKEND.id(), InetAddress.ofLiteral("10.0.0.2"));

    private final List<BackendVerdictChange> changes = new ArrayList<>();
    private Optional<Duration> pace = Optional.empty();
    private final HealthTracker tracker = new HealthTracker(
            JUDGEMENT,
            InstantSource.fixed(NOW),
            () -> 0.5,
            changes::add,
            new NobodyElsewhere(),
            (_, _) -> pace,
            BusyBackendProber.NONE);

    private static ProbeResult result(Optional<FailureReason> failure, String address) {
        InetSocketAddress where = new InetSocketAddress(
                InetAddress.ofLiteral(address), BACKEND.address().port());
        return new ProbeResult(NOW, new ProbeResult.Timings(0, 1, 0, 0, 1), failure, Optional.of(where), 0);
    }

    private Duration passed() {
        return tracker.onResult(BACKEND, result(Optional.empty(), "10.0.0.2"));
    }

    private Duration refused() {
        return tracker.onResult(
                BACKEND, result(Optional.of(new FailureReason(FailureReason.Kind.REFUSED)), "10.0.0.2"));
    }

    @Test
    void aVerdictTellsItsRuleItsEvidenceAndSinceWhen() {
        tracker.replace(List.of(BACKEND));
        tracker.adopt(SERVING);
        passed();
        changes.clear();
        refused();
        refused();
        assertThat(changes).isEmpty();

        refused();

        BackendVerdict verdict = tracker.verdicts().get(BACKEND.id());
        assertThat(verdict.status()).isEqualTo(Status.DOWN);
        assertThat(verdict.reason()).isEqualTo("3 checks in a row failed, the last: refused");
        assertThat(verdict.since()).isEqualTo(NOW);
        assertThat(verdict.rule()).isEqualTo(HealthVerdictReason.FALL);
        assertThat(verdict.evidence())
                .isEqualTo(new Evidence(
                        3, Optional.of(new FailureReason(FailureReason.Kind.REFUSED)), 0, Optional.empty()));
    }

    @Test
    void theSummaryIsMadeAgainOnlyAfterAChange() {
        Registry registry = TestBackends.registry(TestBackends.service(BACKEND));
        tracker.replace(List.of(BACKEND));
        assertThat(tracker.summary(registry))
                .isEqualTo(new AllBackendsHealthSummary(1, Map.of(BACKEND.id(), Status.UNVERIFIED)));

        tracker.adopt(SERVING);
        assertThat(tracker.summary(registry).notUp()).isEmpty();

        passed();
        AllBackendsHealthSummary quiet = tracker.summary(registry);
        passed();
        assertThat(tracker.summary(registry)).isSameAs(quiet);

        refused();
        refused();
        refused();
        assertThat(tracker.summary(registry).notUp()).isEqualTo(Map.of(BACKEND.id(), Status.DOWN));

        tracker.replace(List.of());
        assertThat(tracker.summary(registry).notUp()).isEqualTo(Map.of(BACKEND.id(), Status.UNVERIFIED));
        assertThat(tracker.summary(Registry.EMPTY)).isEqualTo(new AllBackendsHealthSummary(0, Map.of()));
    }

    @Test
    void everyEdgeIsToldOnceAndCounted() {
        tracker.replace(List.of(BACKEND));
        passed();
        passed();
        refused();
        refused();
        refused();
        refused();
        passed();
        passed();

        assertThat(changes)
                .extracting(change -> change.after().status())
                .containsExactly(Status.UP, Status.DOWN, Status.UP);
        assertThat(tracker.snapshot().get(BACKEND.id()).transitions()).isEqualTo(new BackendHealth.Transitions(2, 1));
    }

    @Test
    void anotherAddressIsAChangeEvenWhenTheVerdictStays() {
        tracker.replace(List.of(BACKEND));
        passed();
        changes.clear();

        tracker.onResult(BACKEND, result(Optional.empty(), "10.0.0.99"));

        assertThat(changes).hasSize(1);
        assertThat(changes.getFirst().after().address().orElseThrow().getHostAddress())
                .isEqualTo("10.0.0.99");
    }

    @Test
    void theNextCheckComesSoonOnlyWhileItIsUndecided() {
        tracker.replace(List.of(BACKEND));

        assertThat(passed()).isEqualTo(Duration.ofSeconds(2));
        assertThat(refused()).isEqualTo(Duration.ofMillis(125));
        assertThat(refused()).isEqualTo(Duration.ofMillis(125));
        assertThat(refused()).isEqualTo(Duration.ofSeconds(1));
    }

    @Test
    void whatIsKnownOfABackendThatStaysIsKeptAndOfOneThatGoesForgotten() {
        Backend other = peer("redis", "node3", 6379);
        tracker.replace(List.of(BACKEND, other));
        passed();

        tracker.replace(List.of(BACKEND));

        assertThat(tracker.snapshot()).containsOnlyKeys(BACKEND.id());
        assertThat(tracker.verdicts().get(BACKEND.id()).status()).isEqualTo(Status.UP);
        tracker.onResult(other, result(Optional.empty(), "10.0.0.3"));
        assertThat(tracker.snapshot()).containsOnlyKeys(BACKEND.id());
    }

    @Test
    void otherThresholdsCountFromTheNextCheckOn() {
        tracker.replace(List.of(BACKEND));
        tracker.adopt(SERVING);
        tracker.configure(new Settings(new RiseFallThresholds(1, 1), JUDGEMENT.interval(), Optional.empty(), true));

        refused();

        assertThat(tracker.verdicts().get(BACKEND.id()).status()).isEqualTo(Status.DOWN);
    }

    @Test
    void whatServedBeforeUsStaysUntilItsChecksHaveFailedAsOftenAsAnyOther() {
        tracker.replace(List.of(BACKEND));

        assertThat(tracker.adopt(SERVING)).isTrue();
        refused();
        refused();

        BackendVerdict kept = tracker.verdicts().get(BACKEND.id());
        assertThat(kept.up()).isTrue();
        assertThat(kept.adopted()).isTrue();
        assertThat(kept.reason()).isEqualTo("it was serving when Outrider started");
        refused();
        assertThat(tracker.verdicts().get(BACKEND.id()).status()).isEqualTo(Status.DOWN);
    }

    @Test
    void aPassedCheckTurnsWhatWasAdoptedIntoAJudgementOfOurOwn() {
        tracker.replace(List.of(BACKEND));
        tracker.adopt(SERVING);

        passed();

        assertThat(tracker.verdicts().get(BACKEND.id()).adopted()).isFalse();
        assertThat(changes).as("the plan depends on it").hasSize(1);
    }

    @Test
    void aVerdictIsNotOverturnedByWhatHaproxyServes() {
        tracker.replace(List.of(BACKEND));
        refused();

        assertThat(tracker.adopt(SERVING)).isFalse();
        assertThat(tracker.verdicts().get(BACKEND.id()).status()).isEqualTo(Status.DOWN);
    }

    @Test
    void whatTheRegistryDoesNotListIsNotAdopted() {
        assertThat(tracker.adopt(SERVING)).isFalse();
        assertThat(tracker.snapshot()).isEmpty();
    }

    @Test
    void sessionsStayWhereTheyGoUntilACheckHasPassedElsewhere() {
        tracker.replace(List.of(BACKEND));
        tracker.adopt(Map.of(BACKEND.id(), InetAddress.ofLiteral("10.0.0.99")));

        refused();
        assertThat(tracker.verdicts().get(BACKEND.id()).address()).contains(InetAddress.ofLiteral("10.0.0.99"));

        passed();
        assertThat(tracker.verdicts().get(BACKEND.id()).address()).contains(InetAddress.ofLiteral("10.0.0.2"));
    }

    @Test
    void whatOthersObserveIsCheckedSeldomWhileNothingSpeaksAgainstTheVerdict() {
        Duration seldom = Duration.ofSeconds(30);
        tracker.replace(List.of(BACKEND));
        pace = Optional.of(seldom);

        assertThat(passed()).as("up").isEqualTo(seldom);
        assertThat(refused()).as("one failure").isLessThan(Duration.ofSeconds(1));
        refused();
        assertThat(refused()).as("down").isEqualTo(seldom);
        assertThat(passed()).as("one pass").isLessThan(Duration.ofSeconds(1));

        pace = Optional.empty();
        assertThat(passed()).as("up, watched closely").isLessThan(seldom);
    }

    private static ProbeResult timedOut(Instant began) {
        return new ProbeResult(
                began,
                new ProbeResult.Timings(0, 1, 0, 0, 1),
                Optional.of(new FailureReason(FailureReason.Kind.RESPONSE_TIMEOUT)),
                Optional.empty(),
                0);
    }

    @Test
    void theLastCheckOfAHangingBackendDoesNotWaitForTheOneBefore() {
        tracker.replace(List.of(BACKEND));
        passed();

        assertThat(tracker.onResult(BACKEND, timedOut(NOW))).hasMillis(250);
        assertThat(tracker.extraCheck(BACKEND, timedOut(NOW))).contains(Duration.ofMillis(250));
        tracker.onResult(BACKEND, timedOut(NOW));
        assertThat(tracker.extraCheck(BACKEND, timedOut(NOW))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"250, false", "500, true", "3600000, true"})
    void aTimeoutDoesNotCountWhenALaterCheckPassedMeanwhile(long millisBefore, boolean counts) {
        tracker.replace(List.of(BACKEND));
        passed();

        tracker.onResult(BACKEND, timedOut(NOW.minusMillis(millisBefore)));

        assertThat(tracker.snapshot().get(BACKEND.id()).state().undecided()).isEqualTo(counts);
    }
}
