package org.bolabaden.outrider.fleet.discovery.links;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.names.Endpoint;
import org.junit.jupiter.api.Test;

/** Which of a hop's test results counts. */
class HopTestScheduleTest {
    private static final Endpoint EDGE = new Endpoint("10.8.0.2", 443);
    private static final Optional<HopTestResult> WELL = Optional.of(new HopTestResult(EDGE, true, true, true));
    private static final Optional<HopTestResult> NO_PROXY = Optional.of(new HopTestResult(EDGE, true, true, false));
    private static final Optional<HopTestResult> NO_ROUTERS = Optional.of(new HopTestResult(EDGE, false, false, false));

    private static HopTestSchedule after(HopTestSchedule start, int times, Optional<HopTestResult> found) {
        return Stream.iterate(start, schedule -> schedule.after(found, true))
                .skip(times)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aBetterResultCountsAtOnce() {
        assertThat(after(HopTestSchedule.of(NO_PROXY), 1, WELL).result()).isEqualTo(WELL);
    }

    @Test
    void aWorseResultCountsWhenItRepeatsItselfAndIsAskedForAgainSoon() {
        HopTestSchedule doubting = after(HopTestSchedule.of(WELL), 1, NO_PROXY);

        assertThat(doubting.result()).isEqualTo(WELL);
        assertThat(doubting.pause(true)).isLessThan(Duration.ofSeconds(1));
        assertThat(after(doubting, 1, NO_PROXY).result()).isEqualTo(NO_PROXY);
    }

    @Test
    void aTraefikThatHasNotReadItsFilesYetIsGivenSeconds() {
        assertThat(after(HopTestSchedule.of(WELL), 6, NO_ROUTERS).result()).isEqualTo(WELL);
        assertThat(after(HopTestSchedule.of(WELL), 10, NO_ROUTERS).result()).isEqualTo(NO_ROUTERS);
    }

    @Test
    void aDeadNodeKeepsItsResultAndIsAskedEverMoreSeldom() {
        assertThat(after(HopTestSchedule.of(WELL), 1, Optional.empty()).pause(true))
                .isLessThan(Duration.ofSeconds(1));
        assertThat(after(HopTestSchedule.of(WELL), 1_000, Optional.empty()))
                .matches(schedule ->
                        schedule.result().equals(WELL) && schedule.pause(true).equals(Duration.ofSeconds(30)));
    }
}
