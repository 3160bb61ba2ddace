package org.bolabaden.outrider.features.frontdoor.checks;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Lets evidence age. A healthy application gets one probe a minute, for which its hosts and paths take turns. */
final class PeriodicProbeSchedule {
    private static final Duration PERIOD = Duration.ofMinutes(1);
    // A site that flaps could pass one probe a minute, and its recovery would be reported.
    private static final Duration AFTER_OUTAGE = Duration.ofSeconds(10);
    private static final Duration RECOVERING = Duration.ofMinutes(2);

    private final Collection<List<PathProbeHistory>> applications;

    PeriodicProbeSchedule(Collection<PathProbeHistory> all) {
        applications = all.stream()
                .filter(history -> history.path().isProbedAtRest())
                .collect(Collectors.groupingBy(
                        history -> history.path().application().name()))
                .values();
    }

    /** Makes the requests due whose turn has come. */
    void repeat(Instant now) {
        Instant aged = now.minus(PERIOD);
        Instant recovered = now.minus(RECOVERING);
        for (List<PathProbeHistory> histories : applications) {
            if (!isFreshAndWell(histories, aged, recovered)) {
                due(histories, now).forEach(history -> history.repeat(now));
            }
        }
    }

    /** This holds for nearly all applications in every round, so it allocates nothing. */
    private static boolean isFreshAndWell(List<PathProbeHistory> histories, Instant aged, Instant recovered) {
        boolean fresh = false;
        for (PathProbeHistory history : histories) {
            if (history.recoveredAt().isAfter(recovered)
                    || history.failingSince().isPresent()) {
                return false;
            }
            fresh |= history.answeredAt().isAfter(aged);
        }
        return fresh;
    }

    private static List<PathProbeHistory> due(List<PathProbeHistory> histories, Instant now) {
        boolean recovering =
                histories.stream().anyMatch(history -> history.recoveredAt().isAfter(now.minus(RECOVERING)));
        Instant aged = now.minus(recovering ? AFTER_OUTAGE : PERIOD);
        Optional<Instant> failing = histories.stream()
                .flatMap(history -> history.failingSince().stream())
                .max(Instant::compareTo);
        if (failing.isPresent()) {
            // What fails for one host of an application may well fail for the others.
            return histories.stream()
                    .filter(history -> history.isQuietSince(Collections.max(List.of(aged, failing.get()))))
                    .toList();
        }
        return histories.stream()
                        .anyMatch(history -> history.awaitsResponse(now)
                                || history.answeredAt().isAfter(aged))
                ? List.of()
                : histories.stream()
                        .filter(history -> history.isQuietSince(aged))
                        .min(Comparator.comparing(PathProbeHistory::answeredAt))
                        .stream()
                        .toList();
    }
}
