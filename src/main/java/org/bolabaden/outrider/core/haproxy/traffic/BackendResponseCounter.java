package org.bolabaden.outrider.core.haproxy.traffic;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.routes.HopBackendNames;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.support.observe.ObservableValue;
import org.bolabaden.outrider.support.observe.ResponseCounts;
import org.bolabaden.outrider.support.observe.Trigger;

/**
 * Adds up what each backend's clients got, from successive readings of HAProxy's counters. One thread writes, and any
 * may read.
 */
final class BackendResponseCounter {
    private final TrafficCountersListener listener;
    private final ObservableValue<Optional<Map<BackendId, ResponseCounts>>> counts =
            new ObservableValue<>(Optional.empty());
    private Map<String, ResponseCounts> byServer = Map.of();
    private final RedispatchedFailureFilter redispatched = new RedispatchedFailureFilter();
    private Instant lastAt = Instant.EPOCH;

    BackendResponseCounter(TrafficCountersListener listener) {
        this.listener = listener;
    }

    /**
     * Takes a reading and the one before it. Both are by {@code backend/server}, and empty if HAProxy did not answer.
     */
    void read(
            Map<String, ServerCounters> earlier,
            Map<String, ServerCounters> now,
            Map<String, BackendId> bound,
            int threadGroups,
            Instant at) {
        Map<BackendId, ResponseCounts> byBackend = new HashMap<>();
        Map<String, ResponseCounts> totals = new HashMap<>();
        Map<String, RedispatchedFailureFilter.Excuse> excused = redispatched.excused(
                grown(earlier, now),
                server -> now.getOrDefault(server, ServerCounters.NONE).weight(),
                at);
        now.forEach((server, counters) -> {
            BackendId backend = counters.responses().equals(HttpCounters.NONE) ? null : bound.get(server);
            if (backend != null) {
                ServerCounters before = earlier.getOrDefault(server, counters);
                boolean anew = counters.responses().isBelow(before.responses());
                ResponseCounts old = anew ? ResponseCounts.NONE : byServer.getOrDefault(server, ResponseCounts.NONE);
                ResponseCounts total = counters.addTo(
                        old, anew ? ServerCounters.NONE : before, HopBackendNames.isOne(server), threadGroups);
                if (excused.containsKey(server)
                        && (total.failed() > old.failed()
                                || total.times().rejections() > old.times().rejections())) {
                    boolean timed = excused.get(server) == RedispatchedFailureFilter.Excuse.ERRORS;
                    total = new ResponseCounts(
                            total.answered(),
                            old.failed(),
                            old.excused() + total.failed() - old.failed(),
                            total.abandoned(),
                            total.waiting(),
                            (timed ? total : old).times());
                }
                if (total.answered() > old.answered()) {
                    listener.answered(backend, lastAt);
                }
                totals.put(server, total);
                byBackend.merge(backend, total, ResponseCounts::plus);
            }
        });
        byServer = totals;
        lastAt = at;
        counts.set(now.isEmpty() || bound.isEmpty() ? Optional.empty() : Optional.of(byBackend));
        listener.counted();
    }

    /** The PROXY hop is left out, since it counts each retry against the server that caused it. */
    private static Map<String, HttpCounters> grown(
            Map<String, ServerCounters> earlier, Map<String, ServerCounters> now) {
        Map<String, HttpCounters> grown = new HashMap<>();
        now.forEach((server, counters) -> {
            HttpCounters after = counters.responses();
            if (!after.equals(HttpCounters.NONE) && !HopBackendNames.isOne(server)) {
                HttpCounters before = earlier.getOrDefault(server, counters).responses();
                grown.put(server, after.isBelow(before) ? after : after.since(before));
            }
        });
        return grown;
    }

    /** Returns the counts of the backends that have had HTTP requests; empty without a reading. */
    Optional<Map<BackendId, ResponseCounts>> counts() {
        return counts.get();
    }

    public Trigger changes() {
        return counts;
    }
}
