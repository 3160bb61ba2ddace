package org.bolabaden.outrider.core.health.verdicts;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.bolabaden.outrider.core.config.settings.HealthCheckDampingSettings.FlapDamping;
import org.bolabaden.outrider.core.health.verdicts.BackendHealth.State;
import org.bolabaden.outrider.core.health.verdicts.FlapPenalty.Step;
import org.junit.jupiter.api.Test;

class FlapPenaltyTest {
    private static final Instant START = Instant.parse("2026-11-22T10:00:00Z");
    private static final FlapDamping RULES = FlapDamping.DEFAULT;
    private static final State UP = new State.Up();
    private static final State FALLING = new State.Falling(2);
    private static final State DOWN = new State.Down();
    private static final State RISING = new State.Rising(1);

    record Moment(Step step, long millis) {}

    @Provide
    Arbitrary<List<Moment>> histories() {
        return Combinators.combine(
                        Arbitraries.of(Step.values()), Arbitraries.longs().between(0, 120_000))
                .as(Moment::new)
                .list()
                .ofMaxSize(60);
    }

    private static Instant at(double seconds) {
        return START.plusMillis(Math.round(seconds * 1_000));
    }

    private static FlapPenalty after(FlapPenalty flap, Step step, double seconds) {
        return flap.after(step, at(seconds), Optional.of(RULES));
    }

    /** Down and up every so many seconds, so many times. */
    private static FlapPenalty flipping(int flips, double every) {
        FlapPenalty flap = FlapPenalty.NONE;
        for (int i = 0; i < flips; i++) {
            flap = after(flap, i % 2 == 0 ? Step.FELL : Step.ROSE, i * every);
        }
        return flap;
    }

    @Test
    void aBackendThatFlipsEveryFiveSecondsIsHeldDownAfterTheThirdFlip() {
        assertThat(flipping(2, 5).heldDown()).isFalse();
        assertThat(flipping(3, 5).heldDown()).isTrue();
    }

    @Test
    void aRestartIsForgiven() {
        assertThat(flipping(2, 3).heldDown()).isFalse();
    }

    @Test
    void twoRestartsAMinuteApartAreForgiven() {
        FlapPenalty flap = after(after(flipping(2, 5), Step.FELL, 60), Step.ROSE, 65);

        assertThat(flap.heldDown()).isFalse();
    }

    @Test
    void comingBackNeverBeginsAHoldDown() {
        FlapPenalty flap = after(after(flipping(2, 5), Step.FELL, 60), Step.ROSE, 60.5);

        assertThat(flap.penalty(at(60.5))).isGreaterThan(RULES.suppress());
        assertThat(flap.heldDown()).isFalse();
    }

    @Test
    void thePenaltyHalvesWithEachHalfLife() {
        FlapPenalty flap = after(FlapPenalty.NONE, Step.FELL, 0);

        assertThat(flap.penalty(at(90))).isEqualTo(500);
        assertThat(flap.penalty(at(180))).isEqualTo(250);
        assertThat(flap.penalty(at(3_600))).isZero();
    }

    @Test
    void aClockThatIsPutBackMakesNoPenalty() {
        assertThat(after(FlapPenalty.NONE, Step.FELL, 0).penalty(START.minusSeconds(3_600)))
                .isEqualTo(1_000);
    }

    @Test
    void withoutDampingNothingIsHeldAndNothingRemembered() {
        assertThat(flipping(5, 5).after(Step.FELL, at(30), Optional.empty())).isEqualTo(FlapPenalty.NONE);
    }

    @Property
    void whateverHappenedItIsOverTheLongestHoldAfterTheLastChange(@ForAll("histories") List<Moment> history) {
        FlapPenalty flap = FlapPenalty.NONE;
        Instant now = START;
        for (Moment moment : history) {
            now = now.plusMillis(moment.millis());
            flap = flap.after(moment.step(), now, Optional.of(RULES));
            assertThat(flap.penalty(now)).isBetween(0.0, (double) RULES.ceiling());
        }
        // The penalty decays from 4,000 to 1,500 in 1.415 half-lives of 90 s.
        Instant over = now.plusMillis(127_355);

        assertThat(flap.after(Step.NONE, over, Optional.of(RULES)).heldDown()).isFalse();
    }

    @Property
    void aHoldDownBeginsOnlyWithAFallAndEndsOnlyBelowReuse(@ForAll("histories") List<Moment> history) {
        FlapPenalty flap = FlapPenalty.NONE;
        Instant now = START;
        for (Moment moment : history) {
            now = now.plusMillis(moment.millis());
            FlapPenalty next = flap.after(moment.step(), now, Optional.of(RULES));
            if (!flap.heldDown() && next.heldDown()) {
                assertThat(moment.step()).isIn(Step.FELL, Step.PAUSED);
                assertThat(next.penalty(now)).isGreaterThanOrEqualTo(RULES.suppress());
            }
            assertThat(next.heldDown() && next.penalty(now) < RULES.reuse()).isFalse();
            if (flap.heldDown() && !next.heldDown()) {
                assertThat(next.penalty(now)).isLessThan(RULES.reuse());
            }
            flap = next;
        }
    }

    @Property
    void theTimeUntilTrustIsWhenThePenaltyIsThere(@ForAll("histories") List<Moment> history) {
        FlapPenalty flap = FlapPenalty.NONE;
        Instant now = START;
        for (Moment moment : history) {
            now = now.plusMillis(moment.millis());
            flap = flap.after(moment.step(), now, Optional.of(RULES));
        }

        Duration until = flap.until(RULES.reuse(), now);

        assertThat(flap.penalty(now.plus(until).plusMillis(1))).isLessThan(RULES.reuse());
    }

    @Test
    void onlyAChangeOfTheMachineIsAFallOrARise() {
        assertThat(Step.of(FALLING, DOWN)).isEqualTo(Step.FELL);
        assertThat(Step.of(UP, DOWN)).isEqualTo(Step.FELL);
        assertThat(Step.of(RISING, UP)).isEqualTo(Step.ROSE);
        assertThat(Step.of(DOWN, UP)).isEqualTo(Step.ROSE);
        assertThat(Step.of(UP, UP)).isEqualTo(Step.NONE);
        assertThat(Step.of(DOWN, DOWN)).isEqualTo(Step.NONE);
    }

    @Test
    void aRunThatEndsBeforeItChangedAnythingIsANearMiss() {
        assertThat(Step.of(FALLING, UP)).isEqualTo(Step.NEAR_MISS);
        assertThat(Step.of(RISING, DOWN)).isEqualTo(Step.NEAR_MISS);
        assertThat(Step.of(UP, FALLING)).as("it has only begun").isEqualTo(Step.NONE);
        assertThat(Step.of(FALLING, new State.Falling(3))).as("it goes on").isEqualTo(Step.NONE);
        assertThat(Step.of(DOWN, RISING)).isEqualTo(Step.NONE);
    }

    @Test
    void theFirstCheckAndASuspicionAreNotHeldAgainstIt() {
        assertThat(Step.of(new State.Unverified(), UP)).isEqualTo(Step.NONE);
        assertThat(Step.of(new State.Unverified(), DOWN)).isEqualTo(Step.NONE);
        assertThat(Step.of(FALLING, new State.Suspected())).isEqualTo(Step.NONE);
        assertThat(Step.of(new State.Suspected(), UP)).isEqualTo(Step.NONE);
        assertThat(Step.of(new State.Suspected(), DOWN)).isEqualTo(Step.FELL);
    }

    @Test
    void aFallThatReachesTheSuppressLimitJustSoBeginsAHoldDown() {
        FlapPenalty flap = new FlapPenalty(1_400, START, RULES.halfLife(), Optional.empty());

        assertThat(after(flap, Step.FELL, 0).heldDownSince()).contains(START);
    }

    @Test
    void atTheReuseLimitItIsHeldStillAndBelowItNoMore() {
        FlapPenalty flap = new FlapPenalty(3_000, START, RULES.halfLife(), Optional.of(START));

        assertThat(after(flap, Step.NONE, 90).heldDown()).isTrue();
        assertThat(after(flap, Step.NONE, 90.001).heldDown()).isFalse();
    }

    @Test
    void aPenaltyOfLessThanOneCountsAsZero() {
        FlapPenalty flap = new FlapPenalty(2, START, RULES.halfLife(), Optional.empty());

        assertThat(flap.penalty(at(90))).isEqualTo(1);
        assertThat(flap.penalty(at(90.001))).isZero();
    }

    @Test
    void howLongItIsUntilItIsTrustedIsSaidToTheMillisecond() {
        FlapPenalty flap = new FlapPenalty(3_000, START, RULES.halfLife(), Optional.of(START));

        assertThat(flap.until(1_500, START)).isEqualTo(Duration.ofSeconds(90));
        assertThat(flap.until(750, START)).isEqualTo(Duration.ofSeconds(180));
        assertThat(flap.until(1_500, at(30)))
                .as("rounded up")
                .isBetween(Duration.ofSeconds(60), Duration.ofMillis(60_001));
        assertThat(flap.until(3_001, START)).as("it is there already").isZero();
    }
}
