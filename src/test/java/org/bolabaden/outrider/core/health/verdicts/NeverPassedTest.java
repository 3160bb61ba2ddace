package org.bolabaden.outrider.core.health.verdicts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.core.config.TestBackends.peer;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.checks.HttpStatusRanges;
import org.bolabaden.outrider.core.config.checks.HttpVersion;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.probe.FailureReason.Kind;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict.Status;
import org.bolabaden.outrider.core.health.verdicts.HealthTracker.Settings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A check that has never passed does not take out a backend that answers. */
class NeverPassedTest {
    private static final Instant NOW = Instant.parse("2026-11-22T10:00:00Z");
    private static final Settings JUDGEMENT = new Settings(
            new RiseFallThresholds(3, 2),
            new CheckInterval(Duration.ofMillis(250), 0, Optional.empty()),
            Optional.empty(),
            false);
    private static final Backend ONE = asked(peer("site", "node1", 80), "/");
    private static final Backend TWO = asked(peer("site", "node2", 80), "/");

    private final List<BackendVerdictChange> changes = new ArrayList<>();
    private final HealthTracker tracker = new HealthTracker(
            JUDGEMENT,
            InstantSource.fixed(NOW),
            () -> 0.5,
            changes::add,
            new NobodyElsewhere(),
            ReducedCheckFrequencyPolicy.CLOSE,
            BusyBackendProber.NONE);

    private static Backend asked(Backend backend, String path) {
        HealthCheckDefinition check = new HealthCheckDefinition.Http(
                new HealthCheckDefinition.Common(backend.check().schedule()),
                new HealthCheckDefinition.Http.Request("GET", path, Optional.empty(), Map.of()),
                HealthCheckDefinition.Http.Expectation.of(HttpStatusRanges.DEFAULT, Optional.empty()),
                Optional.empty(),
                HttpVersion.HTTP_1_1);
        return new Backend(
                backend.id(),
                backend.node(),
                backend.address(),
                backend.local(),
                backend.weight(),
                backend.url(),
                backend.backendTls(),
                check);
    }

    private void serving(Backend... backends) {
        tracker.replace(List.of(backends));
        Map<BackendId, InetAddress> where = new HashMap<>();
        for (Backend backend : backends) {
            where.put(backend.id(), InetAddress.ofLiteral("10.0.0.1"));
        }
        tracker.adopt(where);
    }

    private void result(Backend backend, Optional<FailureReason> failure, int times) {
        InetSocketAddress where = new InetSocketAddress(InetAddress.ofLiteral("10.0.0.1"), 80);
        for (int i = 0; i < times; i++) {
            tracker.onResult(
                    backend,
                    new ProbeResult(NOW, new ProbeResult.Timings(0, 1, 0, 0, 1), failure, Optional.of(where), 0));
        }
    }

    private void fails(Backend backend, Kind kind, int times) {
        result(backend, Optional.of(new FailureReason(kind, kind.equals(Kind.STATUS) ? "404" : "")), times);
    }

    private void passes(Backend backend) {
        result(backend, Optional.empty(), 1);
    }

    private BackendVerdict verdict(Backend backend) {
        return tracker.verdicts().get(backend.id());
    }

    @Test
    void whoAnswersStaysAndWhatToWriteIsSaidOnce() {
        serving(ONE);

        fails(ONE, Kind.STATUS, 20);

        assertThat(verdict(ONE).status()).isEqualTo(Status.UP);
        assertThat(verdict(ONE).rule()).isEqualTo(HealthVerdictReason.NEVER_PASSED);
        assertThat(verdict(ONE).adopted()).isTrue();
        assertThat(verdict(ONE).reason())
                .startsWith(
                        "it was serving and stays in service, though Outrider's health check has never passed: GET /: status:404.")
                .contains("check: {expect: {status: 404}}");
        assertThat(changes).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"refused", "connect_timeout", "unreachable"})
    void whomNobodyCanConnectToGoesAndComesBackWhenItAnswersAgain(String reason) {
        Kind kind = new Kind(reason);
        serving(ONE);
        fails(ONE, Kind.STATUS, 5);

        fails(ONE, kind, 3);
        assertThat(verdict(ONE).status()).isEqualTo(Status.DOWN);
        assertThat(verdict(ONE).doubtful()).isTrue();

        fails(ONE, Kind.STATUS, 2);
        assertThat(verdict(ONE).status()).isEqualTo(Status.UP);
    }

    @Test
    void aCheckThatPassesForOneAsksTheRightQuestionOfAll() {
        serving(ONE, TWO);
        fails(TWO, Kind.RESPONSE_TIMEOUT, 5);
        assertThat(verdict(TWO).status()).isEqualTo(Status.UP);

        passes(ONE);
        fails(TWO, Kind.RESPONSE_TIMEOUT, 3);

        assertThat(verdict(TWO).status()).isEqualTo(Status.DOWN);
        assertThat(verdict(TWO).doubtful()).isFalse();
    }

    @Test
    void anErrorInAChangedCheckTakesNobodyOut() {
        tracker.replace(List.of(ONE));
        passes(ONE);
        Backend misconfigured = asked(ONE, "/helthz");

        tracker.replace(List.of(misconfigured));
        fails(misconfigured, Kind.STATUS, 20);
        assertThat(verdict(ONE).status()).isEqualTo(Status.UP);

        tracker.replace(List.of(ONE));
        passes(ONE);
        fails(ONE, Kind.STATUS, 3);
        assertThat(verdict(ONE).status()).as("a check that had passed").isEqualTo(Status.DOWN);
    }

    @Test
    void whoWasDownBeforeACheckWasChangedStaysDown() {
        tracker.replace(List.of(ONE));
        passes(ONE);
        fails(ONE, Kind.STATUS, 3);
        Backend misconfigured = asked(ONE, "/helthz");

        tracker.replace(List.of(misconfigured));
        fails(misconfigured, Kind.STATUS, 5);

        assertThat(verdict(ONE).status()).isEqualTo(Status.DOWN);
    }

    @Test
    void whoNeverServedWaitsForAPassedCheck() {
        tracker.replace(List.of(ONE));

        fails(ONE, Kind.STATUS, 5);

        assertThat(verdict(ONE).status()).isEqualTo(Status.DOWN);
    }

    @Test
    void whatALateHaproxyServesIsTakenForServingUnlessNobodyIsThere() {
        tracker.replace(List.of(ONE, TWO));
        fails(ONE, Kind.STATUS, 1);
        fails(TWO, Kind.REFUSED, 1);

        InetAddress where = InetAddress.ofLiteral("10.0.0.1");
        assertThat(tracker.adopt(Map.of(ONE.id(), where, TWO.id(), where))).isTrue();

        assertThat(verdict(ONE).status()).isEqualTo(Status.UP);
        assertThat(verdict(TWO).status()).isEqualTo(Status.DOWN);
    }
}
