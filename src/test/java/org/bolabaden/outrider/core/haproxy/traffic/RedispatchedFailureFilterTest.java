package org.bolabaden.outrider.core.haproxy.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RedispatchedFailureFilterTest {
    @ParameterizedTest
    @CsvSource({
        "4, 4, 100, ERRORS",
        "4, 4, 50, ERRORS",
        "4, 4, 40, ERRORS_AND_LATENCY",
        "0, 4, 9,",
        "50, 50, 100,",
        "50, 50, 9, ERRORS_AND_LATENCY",
        "200, 200, 9,"
    })
    void aFewRequestsThatAPeerHandedOnDoNotCountAgainstTheLastServer(
            int handedOn, int failed, int weight, RedispatchedFailureFilter.Excuse excused) {
        Map<String, HttpCounters> grown = Map.of(
                "web/large", new HttpCounters(100 + handedOn, handedOn, handedOn, 0, 100, 0, 0, 0),
                "web/small", new HttpCounters(2 * failed, failed, failed, 0, 0, failed, 0, 0),
                "other/one", new HttpCounters(9, 9, 9, 0, 0, 0, 0, 0));

        assertThat(new RedispatchedFailureFilter()
                        .excused(grown, server -> server.equals("web/small") ? weight : 100, Instant.EPOCH)
                        .get("web/small"))
                .isEqualTo(excused);
    }
}
