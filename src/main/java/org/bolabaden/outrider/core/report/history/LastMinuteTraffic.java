package org.bolabaden.outrider.core.report.history;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.bolabaden.outrider.support.observe.Traffic;

/** Tracks how much the services' totals have grown within the last minute. Pure; not thread-safe. */
final class LastMinuteTraffic {
    private static final long STEP_SECONDS = 10;
    private static final int STEPS = 6;

    private final TreeMap<Long, Map<String, Traffic>> steps = new TreeMap<>();
    private Map<String, Traffic> counters = Map.of();

    /** Records the present totals, by service. */
    void see(Map<String, Traffic> read, Instant now) {
        long step = now.getEpochSecond() / STEP_SECONDS;
        steps.keySet().removeIf(other -> other <= step - STEPS || other > step);
        Map<String, Traffic> grown = steps.computeIfAbsent(step, any -> new HashMap<>());
        read.forEach((service, after) -> {
            Traffic before = counters.getOrDefault(service, after);
            if (!before.equals(after)) {
                // A total that fell belongs to a service that was removed and added again, which counts from 0.
                Traffic from = after.requests() < before.requests() || after.errors() < before.errors()
                        ? Traffic.NONE
                        : before;
                grown.merge(
                        service,
                        new Traffic(after.requests() - from.requests(), after.errors() - from.errors(), 0),
                        Traffic::plus);
            }
        });
        counters = read;
    }

    /** Returns the service's traffic in the last minute; empty if no proxy reports the service. */
    Optional<Traffic> of(String service) {
        return Optional.ofNullable(counters.get(service))
                .map(now -> steps.values().stream()
                        .map(step -> step.getOrDefault(service, Traffic.NONE))
                        .reduce(new Traffic(0, 0, now.sessions()), Traffic::plus));
    }
}
