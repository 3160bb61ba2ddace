package org.bolabaden.outrider.core.report.history;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.haproxy.traffic.Observation;

/**
 * What Outrider would have done to one backend of HAProxy in a period. Pure.
 *
 * @param actions what Outrider may do there, and which setting limits it; absent for a backend that is gone
 * @param changes empty if Outrider would have done nothing
 */
@RegisterForReflection
public record DryRunBackendReport(String backend, Optional<String> actions, List<DryRunChangeSummary> changes) {
    /**
     * Returns the report of each backend that exists or has an observation, those with changes first.
     *
     * @param actions the line of each backend that HAProxy has now, by its name there
     * @param observations the newest first
     */
    static List<DryRunBackendReport> of(Map<String, Optional<String>> actions, List<Observation> observations) {
        Map<String, List<Observation>> byBackend = new TreeMap<>();
        actions.keySet().forEach(backend -> byBackend.put(backend, new ArrayList<>()));
        observations.forEach(observation -> byBackend
                .computeIfAbsent(observation.backend(), _ -> new ArrayList<>())
                .add(observation));
        return byBackend.entrySet().stream()
                .map(backend -> new DryRunBackendReport(
                        backend.getKey(),
                        actions.getOrDefault(backend.getKey(), Optional.empty()),
                        summaries(backend.getValue())))
                .sorted(Comparator.comparing(report -> report.changes().isEmpty()))
                .toList();
    }

    private static List<DryRunChangeSummary> summaries(List<Observation> observations) {
        return observations.stream()
                .filter(observation -> observation.action().isPresent())
                .collect(Collectors.groupingBy(
                        observation -> List.of(
                                observation.server(),
                                observation.action(),
                                observation.kind(),
                                observation.isForLatency()),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values()
                .stream()
                .map(DryRunChangeSummary::of)
                .toList();
    }
}
