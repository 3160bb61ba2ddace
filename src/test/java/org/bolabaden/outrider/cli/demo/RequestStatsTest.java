package org.bolabaden.outrider.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.bolabaden.outrider.cli.demo.RequestStats.Visit;
import org.junit.jupiter.api.Test;

class RequestStatsTest {
    private static Visit served(String node, int millis) {
        return new Visit(new DemoResponse(true, node), Duration.ofMillis(millis));
    }

    @Test
    void aQuickFailureIsCountedAndDoesNotImproveTheMeanTime() {
        RequestStats visits = new RequestStats(List.of(
                served("node1", 260),
                served("node2", 50),
                served("node2", 50),
                new Visit(DemoResponse.NONE, Duration.ZERO)));

        assertThat(visits.summary("node1"))
                .isEqualTo("120 ms on average, 25 % served by node1. 1 of 4 requests failed.");
    }
}
