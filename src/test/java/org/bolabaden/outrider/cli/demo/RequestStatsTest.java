package org.bolabaden.outrider.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.bolabaden.outrider.cli.demo.RequestStats.TimedResponse;
import org.junit.jupiter.api.Test;

class RequestStatsTest {
    private static TimedResponse served(String node, int millis) {
        return new TimedResponse(new DemoResponse(true, node), Duration.ofMillis(millis));
    }

    @Test
    void aQuickFailureIsCountedAndDoesNotImproveTheMeanTime() {
        RequestStats stats = new RequestStats(List.of(
                served("node1", 260),
                served("node2", 50),
                served("node2", 50),
                new TimedResponse(DemoResponse.NONE, Duration.ZERO)));

        assertThat(stats.summary("node1"))
                .isEqualTo("120 ms on average, 25 % served by node1. 1 of 4 requests failed.");
    }
}
