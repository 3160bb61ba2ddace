package org.bolabaden.outrider.core.health.verdicts;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.DoubleRange;
import net.jqwik.api.constraints.LongRange;
import org.bolabaden.outrider.core.config.settings.HealthCheckDampingSettings.SlowPace;
import org.bolabaden.outrider.core.health.verdicts.BackendHealth.State;
import org.junit.jupiter.api.Test;

class CheckIntervalTest {
    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final Duration LASTING = Duration.ofMinutes(9);
    private static final Duration LONG = Duration.ofMinutes(10);
    private static final CheckInterval CADENCE = new CheckInterval(
            Duration.ofMillis(250), 0.1, Optional.of(new SlowPace(Duration.ofSeconds(10), Duration.ofMinutes(10))));

    @Property
    void aDecidedBackendIsCheckedAtItsIntervalOrSoonerByTheJitter(@ForAll @DoubleRange(max = 1) double random) {
        Duration delay = CADENCE.delay(new State.Up(), LASTING, INTERVAL, random);

        assertThat(delay).isBetween(Duration.ofMillis(1_800), Duration.ofMillis(2_000));
    }

    @Property
    void anUndecidedBackendIsCheckedFastWhateverTheChance(@ForAll @DoubleRange(max = 1) double random) {
        assertThat(CADENCE.delay(new State.Falling(1), LASTING, INTERVAL, random))
                .isEqualTo(Duration.ofMillis(250));
        assertThat(CADENCE.delay(new State.Rising(1), LASTING, INTERVAL, random))
                .isEqualTo(Duration.ofMillis(250));
    }

    @Test
    void aBackendThatIsDownIsAskedTwiceAsOften() {
        assertThat(CADENCE.delay(new State.Down(), LASTING, INTERVAL, 0)).isEqualTo(Duration.ofSeconds(1));
    }

    @Test
    void theFastIntervalNeverMakesChecksSlower() {
        Duration quick = Duration.ofMillis(100);

        assertThat(CADENCE.delay(new State.Falling(1), LASTING, quick, 0.5)).isEqualTo(quick);
        assertThat(CADENCE.delay(new State.Down(), LASTING, quick, 0.5)).isEqualTo(quick);
    }

    @Test
    void aBackendThatIsDownForLongIsAskedSeldom() {
        assertThat(CADENCE.delay(new State.Down(), LONG, INTERVAL, 0)).isEqualTo(Duration.ofSeconds(10));
        assertThat(CADENCE.delay(new State.Down(), LONG, INTERVAL, 1)).isEqualTo(Duration.ofSeconds(9));
    }

    @Test
    void aPassedCheckMakesItFastAtOnceHoweverLongItWasDown() {
        assertThat(CADENCE.delay(new State.Rising(1), LONG, INTERVAL, 0)).isEqualTo(Duration.ofMillis(250));
    }

    @Property
    void theSlowPaceNeverMakesChecksFaster(
            @ForAll @LongRange(min = 50, max = 3_600_000) long interval, @ForAll @DoubleRange(max = 1) double random) {
        Duration regular = Duration.ofMillis(interval);

        Duration slow = CADENCE.delay(new State.Down(), LONG, regular, random);

        assertThat(slow).isGreaterThanOrEqualTo(CADENCE.delay(new State.Down(), LASTING, regular, random));
    }

    @Test
    void withoutASlowPaceItIsAskedAsOftenAsEver() {
        CheckInterval without = new CheckInterval(Duration.ofMillis(250), 0.1, Optional.empty());

        assertThat(without.delay(new State.Down(), LONG, INTERVAL, 0)).isEqualTo(Duration.ofSeconds(1));
    }

    @Test
    void aSuspectedBackendIsAskedTwiceAsOftenAsOneThatIsUp() {
        assertThat(CADENCE.delay(new State.Suspected(), LONG, INTERVAL, 0)).isEqualTo(Duration.ofSeconds(1));
    }

    @Test
    void aContainerThatLeftIsLookedForFastOnlyWhileItMayBeMadeAnew() {
        assertThat(CADENCE.delay(new State.Absent(), Duration.ofSeconds(9), INTERVAL, 0))
                .isEqualTo(Duration.ofMillis(250));
        assertThat(CADENCE.delay(new State.Absent(), Duration.ofSeconds(10), INTERVAL, 0))
                .isEqualTo(INTERVAL);
    }

    @Property
    void aSharedStartStaysWithinTheJitter(@ForAll @DoubleRange(max = 1) double random, @ForAll int began) {
        Duration own = CADENCE.delay(new State.Up(), LASTING, INTERVAL, random);

        assertThat(CADENCE.shared(own, Instant.ofEpochMilli(began), INTERVAL, 20))
                .isBetween(Duration.ofMillis(1_800), INTERVAL);
    }

    @Test
    void twentyBackendsShareFourWakeUpsASecondAndAreCheckedAsOftenAsAlone() {
        CheckInterval usual = new CheckInterval(Duration.ofMillis(250), 0.2, Optional.empty());
        Random random = new Random(1);
        List<Instant> starts = new ArrayList<>();
        for (int backend = 0; backend < 20; backend++) {
            for (Instant due = Instant.ofEpochMilli(100L * backend); due.getEpochSecond() < 1_800; ) {
                starts.add(due);
                // The engine starts a check up to 17 ms early, or a moment late.
                Instant began = due.plusMillis(random.nextInt(-16, 2));
                Duration own = usual.delay(new State.Up(), LASTING, INTERVAL, random.nextDouble());
                due = began.plus(usual.shared(own, began, INTERVAL, 20));
            }
        }

        assertThat(starts.stream().distinct().count()).isLessThan(4 * 1_800);
        assertThat(starts.size()).isBetween(20_000, 20_600);
    }
}
