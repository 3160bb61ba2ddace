package org.bolabaden.outrider.features.alerts.messages;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.report.overview.Overview;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.Condition;
import org.bolabaden.outrider.support.events.FaultKey;

/** Keeps each alert from a receiver until it has lasted, and likewise its end. Not thread-safe. */
final class AlertDebouncer {
    // A new process needs this long to find a lasting fault again, such as a peer that does not answer.
    private static final Duration SETTLING = Duration.ofSeconds(30);

    private final Map<FaultKey, Alert> inherited = new LinkedHashMap<>();
    private Instant settled = Instant.MIN;
    private final Map<FaultKey, DebouncedAlert> seen = new LinkedHashMap<>();
    private final Map<FaultKey, Instant> endedAt = new HashMap<>();

    /**
     * Records the alerts that are selected, and returns those whose cause has lasted long enough.
     *
     * @param told tells whether the receiver has got an alert's message
     */
    List<DebouncedAlert> lasting(
            FiringAlerts alerts, Predicate<Alert> selected, Predicate<FaultKey> told, AlertDelay delay, Instant now) {
        seen.values().removeIf(debounced -> debounced.isOver(delay, now));
        seen.replaceAll((_, debounced) -> debounced.away(now));
        alerts.firing().values().stream()
                .filter(selected)
                .forEach(alert -> seen.put(
                        alert.key(),
                        seen.getOrDefault(alert.key(), DebouncedAlert.begin(alert, delay, now))
                                .present(alert, alerts.isCrash(alert), now)));
        // What a new process sees only while the proxies and containers start is no part of a later outage.
        seen.values()
                .removeIf(debounced -> debounced.isOver(delay, now)
                        || (now.isBefore(settled) && debounced.awaySince().isPresent()));
        Predicate<DebouncedAlert> ready =
                debounced -> !debounced.ready(alerts, delay).isAfter(now);
        Predicate<DebouncedAlert> sent =
                debounced -> told.test(debounced.alert().key());
        // What falls a moment later by the same cause belongs into the same message, unless that has been sent.
        Set<String> causes = present()
                .filter(ready.and(sent.negate()))
                .map(debounced -> debounced.alert().root())
                .collect(Collectors.toSet());
        return present()
                .filter(ready.or(sent)
                        .or(debounced -> causes.contains(debounced.alert().root())))
                .toList();
    }

    private Stream<DebouncedAlert> present() {
        return seen.values().stream().filter(debounced -> debounced.awaySince().isEmpty());
    }

    /**
     * Takes the ends that the overview shows now, and returns those that have held, each with the time at which it
     * began.
     */
    Map<FaultKey, FaultNotificationState.End> lastingEnds(
            Map<FaultKey, FaultNotificationState.End> ends, AlertDelay delay, Instant now) {
        endedAt.keySet().retainAll(ends.keySet());
        endedAt.values().removeIf(now::isBefore);
        Map<FaultKey, FaultNotificationState.End> held = new HashMap<>();
        ends.forEach((key, end) -> {
            Instant at = endedAt.computeIfAbsent(key, _ -> now);
            if (!now.isBefore(at.plus(delay.untilRecovery()))) {
                held.put(key, new FaultNotificationState.End(at, end.reason(), end.forgotten()));
            }
        });
        return held;
    }

    /** Takes the causes that the previous process left open. */
    void inherit(List<Cause> open, Instant now) {
        inherited.putAll(
                new FiringAlerts(new Overview(Condition.UNKNOWN, "", open, Map.of(), Map.of()), _ -> false).firing());
        settled = now.plus(SETTLING);
    }

    /** Returns each alert of the previous process that this one has not found again, once. */
    List<Alert> notFoundAgain(Predicate<FaultKey> told, Instant now) {
        inherited.keySet().removeIf(told);
        List<Alert> gone = now.isBefore(settled)
                ? List.of()
                : inherited.values().stream()
                        .filter(alert -> !seen.containsKey(alert.key()))
                        .toList();
        gone.forEach(alert -> inherited.remove(alert.key()));
        return gone;
    }

    /** Returns when an alert's wait ends next. */
    Optional<Instant> nextReady(FiringAlerts alerts, AlertDelay delay, Instant now) {
        return Stream.of(
                        present().map(debounced -> debounced.ready(alerts, delay)),
                        endedAt.values().stream().map(at -> at.plus(delay.untilRecovery())),
                        Stream.of(settled))
                .flatMap(Function.identity())
                .filter(now::isBefore)
                .min(Instant::compareTo);
    }
}
