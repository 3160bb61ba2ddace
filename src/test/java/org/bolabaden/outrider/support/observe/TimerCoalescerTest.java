package org.bolabaden.outrider.support.observe;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class TimerCoalescerTest {
    private static final long PERIOD = 1_000;
    private static final long ITERATION = 3;

    @Test
    void aPauseIsNeverLongerThanItsPeriodAndAtMostATwentiethShorter() {
        assertThat(LongStream.range(-2 * PERIOD, 2 * PERIOD).map(now -> TimerCoalescer.pause(PERIOD, now)))
                .allSatisfy(pause -> assertThat(pause).isBetween(950L, PERIOD));
    }

    @Test
    void threadsThatStartAtAnyTimeSoonWakeUpTogether() {
        assertThat(LongStream.range(0, PERIOD).map(start -> wakeUpAfter(25, start) % PERIOD))
                .containsOnly(0L);
    }

    private static long wakeUpAfter(int iterations, long start) {
        long now = start;
        for (int iteration = 0; iteration < iterations; iteration++) {
            now += ITERATION + TimerCoalescer.pause(PERIOD, now + ITERATION);
        }
        return now;
    }
}
