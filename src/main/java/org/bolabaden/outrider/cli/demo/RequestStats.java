package org.bolabaden.outrider.cli.demo;

import java.time.Duration;
import java.util.List;

/** What the clients got in one span of time. */
record RequestStats(List<TimedResponse> all) {
    record TimedResponse(DemoResponse response, Duration took) {}

    long percentServedBy(String node) {
        long served = all.stream()
                .map(TimedResponse::response)
                .filter(new DemoResponse(true, node)::equals)
                .count();
        return Math.round(100.0 * served / Math.max(1, all.size()));
    }

    /** Tells the mean time of the good responses, that node's share, and the failures. */
    String summary(String node) {
        List<TimedResponse> good =
                all.stream().filter(timed -> timed.response().served()).toList();
        double mean = good.stream()
                .mapToLong(timed -> timed.took().toMillis())
                .average()
                .orElse(0);
        return "%d ms on average, %d %% served by %s. %d of %d requests failed."
                .formatted(Math.round(mean), percentServedBy(node), node, all.size() - good.size(), all.size());
    }
}
