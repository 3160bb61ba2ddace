package org.bolabaden.outrider.features.fleet.discovery.connectivity;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.names.Endpoint;
import org.junit.jupiter.api.Test;

/** Which of a hop's test results counts. */
class HopProbeScheduleTest {
    private static final Endpoint EDGE = new Endpoint("10.8.0.2", 443);
    private static final Optional<HopProbeResult> WELL = Optional.of(new HopProbeResult(EDGE, true, true, true));
    private static final Optional<HopProbeResult> NO_PROXY = Optional.of(new HopProbeResult(EDGE, true, true, false));
    private static final Optional<HopProbeResult> NO_ROUTERS =
            Optional.of(new HopProbeResult(EDGE, false, false, false));

    private static HopProbeSchedule after(HopProbeSchedule start, int times, Optional<HopProbeResult> found) {
        return Stream.iterate(start, schedule -> schedule.after(found, true))
                .skip(times)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aBetterResultCountsAtOnce() {
        assertThat(after(HopProbeSchedule.of(NO_PROXY), 1, WELL).result()).isEqualTo(WELL);
    }

    @Test
    void aWorseResultCountsWhenItRepeatsItselfAndIsAskedForAgainSoon() {
        HopProbeSchedule doubting = after(HopProbeSchedule.of(WELL), 1, NO_PROXY);

        assertThat(doubting.result()).isEqualTo(WELL);
        assertThat(doubting.pause(true)).isLessThan(Duration.ofSeconds(1));
        assertThat(after(doubting, 1, NO_PROXY).result()).isEqualTo(NO_PROXY);
    }

    @Test
    void aTraefikThatHasNotReadItsFilesYetIsGivenSeconds() {
        assertThat(after(HopProbeSchedule.of(WELL), 6, NO_ROUTERS).result()).isEqualTo(WELL);
        assertThat(after(HopProbeSchedule.of(WELL), 10, NO_ROUTERS).result()).isEqualTo(NO_ROUTERS);
    }

    @Test
    void aDeadNodeKeepsItsResultAndIsAskedEverMoreSeldom() {
        assertThat(after(HopProbeSchedule.of(WELL), 1, Optional.empty()).pause(true))
                .isLessThan(Duration.ofSeconds(1));
        assertThat(after(HopProbeSchedule.of(WELL), 1_000, Optional.empty()))
                .matches(schedule ->
                        schedule.result().equals(WELL) && schedule.pause(true).equals(Duration.ofSeconds(30)));
    }
}
