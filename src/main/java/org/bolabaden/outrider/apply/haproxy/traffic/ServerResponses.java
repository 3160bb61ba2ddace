package org.bolabaden.outrider.apply.haproxy.traffic;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.config.registry.values.BackendId;
import org.bolabaden.outrider.support.observe.Published;
import org.bolabaden.outrider.support.observe.ResponseCounts;
import org.bolabaden.outrider.support.observe.ResponseTimes;

/** Adds up what each backend's visitors got, from successive readings of HAProxy's counters. One thread writes, and any may read. */
final class ServerResponses {
    private final TrafficListener listener;
    private final Published<Optional<Map<BackendId, ResponseCounts>>> counts = new Published<>(Optional.empty());
    private Optional<Map<BackendId, ResponseCounts>> last = Optional.empty();
    private Instant lastAt = Instant.EPOCH;

    ServerResponses(TrafficListener listener) {
        this.listener = listener;
    }

    /** Takes a reading and the one before it. Both are by {@code backend/server}, and empty if HAProxy did not answer. */
    void read(
            Map<String, ServerCounters> earlier,
            Map<String, ServerCounters> now,
            Map<String, BackendId> bound,
            Instant at) {
        Map<BackendId, ResponseCounts> next = new HashMap<>();
        Map<BackendId, ResponseCounts> sums = new HashMap<>(last.orElse(Map.of()));
        now.forEach((server, counters) -> {
            BackendId backend = counters.responses().equals(ResponseCounts.NONE) ? null : bound.get(server);
            if (backend != null) {
                ServerCounters before = earlier.getOrDefault(server, counters);
                if (counters.responses().answered() > before.responses().answered()) {
                    listener.answered(backend, lastAt);
                }
                boolean newWorker = counters.time().responses() < before.time().responses();
                if (newWorker) {
                    sums.remove(backend);
                }
                ResponseTimes added = counters.time().since(newWorker ? SlidingMean.NONE : before.time());
                next.merge(backend, counters.responses().with(added), ResponseCounts::plus);
            }
        });
        next.replaceAll((backend, counts) -> counts.with(
                sums.getOrDefault(backend, ResponseCounts.NONE).times().plus(counts.times())));
        last = now.isEmpty() || bound.isEmpty() ? Optional.empty() : Optional.of(next);
        lastAt = at;
        counts.set(last);
        listener.counted();
    }

    /** Returns the counts of the backends that have had HTTP requests; empty without a reading. */
    Optional<Map<BackendId, ResponseCounts>> counts() {
        return counts.get();
    }
}
