package org.bolabaden.outrider.core.health.verdicts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.core.config.TestBackends.peer;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.settings.NodeSettings.HealthChecks;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.core.health.verdicts.HealthTracker.Settings;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.Event.Level;
import org.junit.jupiter.api.Test;

class HealthEventsTest {
    private static final Backend BACKEND = peer("site", "node2", 80);

    private final List<Event> told = new ArrayList<>();
    private final HealthEvents events = new HealthEvents();
    private Instant now = Instant.parse("2026-11-22T10:00:00Z");
    private final HealthTracker tracker = new HealthTracker(
            Settings.of(HealthChecks.DEFAULT),
            () -> now,
            () -> 0.5,
            change -> events.of(change).ifPresent(told::add),
            new NobodyElsewhere(),
            ReducedCheckFrequencyPolicy.CLOSE,
            BusyBackendProber.NONE);

    HealthEventsTest() {
        tracker.replace(List.of(BACKEND));
        checks(1, true);
        told.clear();
    }

    /** So many checks with that outcome, half a second apart. */
    private void checks(int times, boolean pass) {
        for (int i = 0; i < times; i++) {
            check(pass ? Optional.empty() : Optional.of(FailureReason.Kind.REFUSED));
        }
    }

    /** One check; returns when the next one is due. */
    private Duration check(Optional<FailureReason.Kind> failure) {
        now = now.plusMillis(500);
        return tracker.onResult(
                BACKEND,
                new ProbeResult(
                        now,
                        new ProbeResult.Timings(0, 1, 0, 0, 1),
                        failure.map(FailureReason::new),
                        Optional.of(new InetSocketAddress(InetAddress.ofLiteral("10.0.0.2"), 80)),
                        0));
    }

    private List<String> names() {
        return told.stream().map(Event::name).toList();
    }

    @Test
    void aRestartIsADownAndAnUp() {
        checks(3, false);
        checks(2, true);

        assertThat(names()).containsExactly("backend_down", "backend_up");
        assertThat(told).extracting(Event::level).containsExactly(Level.WARN, Level.INFO);
    }

    @Test
    void aContainerThatLeavesIsAbsentAtOnceAndBackAtOnceWithoutAnAlert() {
        for (int restart = 0; restart < 10; restart++) {
            assertThat(check(Optional.of(FailureReason.Kind.ABSENT))).isLessThan(Duration.ofSeconds(1));
            checks(1, true);
        }

        assertThat(names()).startsWith("backend_absent", "backend_up").hasSize(20);
        assertThat(told).extracting(Event::level).containsOnly(Level.INFO);
    }

    @Test
    void aBackendThatKeepsFlappingIsToldToBeHeldOnceAndToBeReleasedOnce() {
        for (int i = 0; i < 6; i++) {
            checks(3, false);
            checks(2, true);
        }
        assertThat(names()).containsExactly("backend_down", "backend_up", "backend_down", "backend_held");
        assertThat(told.getLast().level()).isEqualTo(Level.WARN);
        assertThat(told.getLast().reason().orElseThrow())
                .startsWith("its checks pass, but it is flapping (flap penalty ")
                .contains("when the penalty is below 1500, in ");

        now = now.plus(Duration.ofSeconds(130));
        checks(1, true);

        assertThat(names()).endsWith("backend_held", "backend_released");
        assertThat(told.getLast().from()).contains("held");
        assertThat(told.getLast().to()).contains("up");
    }

    @Test
    void aBackendThatStaysDownThroughItsHoldDownIsToldToBeReleasedToDown() {
        for (int i = 0; i < 3; i++) {
            checks(3, false);
            checks(2, true);
        }
        checks(3, false);
        now = now.plus(Duration.ofSeconds(130));
        checks(1, false);

        assertThat(names()).endsWith("backend_held", "backend_released");
        assertThat(told.getLast().to()).contains("down");
    }

    @Test
    void oneThatLeftTheRegistryIsForgotten() {
        for (int i = 0; i < 3; i++) {
            checks(3, false);
            checks(2, true);
        }
        events.retain(Set.of());
        now = now.plus(Duration.ofSeconds(130));
        checks(1, true);

        assertThat(names()).last().isEqualTo("backend_up");
    }
}
