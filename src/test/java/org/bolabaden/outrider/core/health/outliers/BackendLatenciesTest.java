package org.bolabaden.outrider.core.health.outliers;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Set;
import org.bolabaden.outrider.core.config.TestBackends;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.support.observe.ResponseTimes;
import org.junit.jupiter.api.Test;

class BackendLatenciesTest {
    private static final BackendId ONE = TestBackends.peer("site", "one", 80).id();
    private static final BackendId TWO = TestBackends.peer("site", "two", 80).id();

    private final BackendLatencies latencies = new BackendLatencies();

    private void answer(int second, int responses, double secondsEach, BackendId... backends) {
        latencies.count(
                Set.of(backends),
                new ResponseTimes(responses, 0, responses * secondsEach, 0),
                Instant.ofEpochSecond(second));
    }

    @Test
    void eachResponseCountsAndAPoolsTimeIsNoBackends() {
        answer(0, 9, 0.010, ONE);
        answer(0, 1, 0.110, ONE);
        answer(0, 50, 3, ONE, TWO);

        assertThat(latencies.micros(ONE)).contains(20_000);
        assertThat(latencies.micros(TWO)).isEmpty();
    }

    @Test
    void oldResponsesFadeAndAreForgotten() {
        answer(0, 10, 1, ONE);
        answer(300, 10, 0.010, ONE);
        assertThat(latencies.micros(ONE).orElseThrow()).isBetween(10_000, 10_100);

        latencies.forgetOld(Instant.ofEpochSecond(1_300));
        assertThat(latencies.micros(ONE)).isEmpty();
    }
}
