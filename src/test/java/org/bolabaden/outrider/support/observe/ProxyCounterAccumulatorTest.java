package org.bolabaden.outrider.support.observe;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class ProxyCounterAccumulatorTest {
    private final ProxyCounterAccumulator<String> growth = new ProxyCounterAccumulator<>();

    private long sees(long process, boolean young, long requests) {
        growth.see(process, young, Map.of("web", RequestCounts.timed(requests, 0, false)));
        return growth.take().getOrDefault("web", RequestCounts.NONE).requests();
    }

    @Test
    void whatAProxyHadCountedBeforeOutriderStartedIsNoBurst() {
        assertThat(sees(1, false, 1_000_000)).isZero();
        assertThat(sees(1, false, 1_000_007)).isEqualTo(7);
    }

    @Test
    void aNewProcessCountsFromZeroAlsoIfItHasPassedTheOldOne() {
        sees(1, false, 5);

        assertThat(sees(2, true, 9)).isEqualTo(9);
    }

    @Test
    void twoProcessesThatAnswerInTurnAreEachComparedWithThemselves() {
        sees(1, true, 1_000);

        assertThat(sees(2, true, 3)).isEqualTo(3);
        assertThat(sees(1, true, 1_002)).isEqualTo(2);
        assertThat(sees(2, true, 10)).isEqualTo(7);
    }

    @Test
    void aCounterThatFallsWithinOneProcessInventsNothing() {
        sees(1, true, 1_000);

        assertThat(sees(1, true, 999)).isZero();
        assertThat(sees(1, true, 1_001)).isEqualTo(2);
    }

    @Test
    void aSeriesThatWentAndCameBackCountsFromZero() {
        sees(1, true, 50);
        growth.see(1, true, Map.of());

        assertThat(sees(1, true, 4)).isEqualTo(4);
    }
}
