package org.bolabaden.outrider.report.notify;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Keeps each alarm from a receiver until the verdict has had it for its {@link Alarm#patience}. Not thread-safe. */
final class WaitingAlarms {
    private Map<ProblemKey, Seen> seen = Map.of();

    /** An alarm, and since when the verdict has had it without a break. */
    record Seen(Alarm alarm, Instant since) {
        Instant ready() {
            return since.plus(alarm.patience());
        }
    }

    /** Records the present alarms, and returns those that have lasted long enough. */
    List<Seen> lasting(Alarms alarms, Instant now) {
        Map<ProblemKey, Seen> next = new LinkedHashMap<>();
        alarms.raised().forEach((key, alarm) -> {
            Seen before = seen.get(key);
            next.put(key, new Seen(alarm, before == null || before.since().isAfter(now) ? now : before.since()));
        });
        seen = next;
        return next.values().stream().filter(one -> !one.ready().isAfter(now)).toList();
    }

    /** Returns when the next alarm will have lasted long enough. */
    Optional<Instant> nextReady(Instant now) {
        return seen.values().stream().map(Seen::ready).filter(now::isBefore).min(Instant::compareTo);
    }
}
