package org.bolabaden.outrider.report.history;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.bolabaden.outrider.support.observe.Traffic;

/** Tracks how much one proxy's counters have grown within the last minute. Pure; not thread-safe. */
final class LastMinute {
    private static final long STEP_SECONDS = 10;
    private static final int STEPS = 6;

    private final TreeMap<Long, Map<String, Traffic>> steps = new TreeMap<>();
    private Map<String, Traffic> counters = Map.of();

    /** Records the proxy's present counters, by service. */
    void see(Map<String, Traffic> read, Instant now) {
        long step = now.getEpochSecond() / STEP_SECONDS;
        steps.keySet().removeIf(other -> other <= step - STEPS || other > step);
        Map<String, Traffic> grown = steps.computeIfAbsent(step, any -> new HashMap<>());
        read.forEach((service, after) -> {
            Traffic before = counters.getOrDefault(service, after);
            if (!before.equals(after)) {
                // A counter that fell belongs to a new process of the proxy, which counts from 0.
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

    /** Returns the service's traffic in the last minute; empty if the proxy does not report the service. */
    Optional<Traffic> of(String service) {
        return Optional.ofNullable(counters.get(service))
                .map(now -> steps.values().stream()
                        .map(step -> step.getOrDefault(service, Traffic.NONE))
                        .reduce(new Traffic(0, 0, now.sessions()), Traffic::plus));
    }
}
