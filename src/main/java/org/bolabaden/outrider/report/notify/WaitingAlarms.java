package org.bolabaden.outrider.report.notify;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.report.verdict.Verdict;
import org.bolabaden.outrider.support.cause.Cause;
import org.bolabaden.outrider.support.cause.Condition;

/** Keeps each alarm from a receiver until the verdict has had it for its {@link Alarm#patience}. Not thread-safe. */
final class WaitingAlarms {
    // A new process needs this long to find a lasting fault again, such as a peer that does not answer.
    private static final Duration SETTLING = Duration.ofSeconds(30);

    private final Map<NoticeKey, Alarm> inherited = new LinkedHashMap<>();
    private Instant settled = Instant.MIN;
    private Map<NoticeKey, Seen> seen = Map.of();

    /** An alarm, and since when the verdict has had it without a break. */
    record Seen(Alarm alarm, Instant since, Duration patience) {
        Instant ready() {
            return since.plus(patience);
        }
    }

    /** Records the alarms that are wanted, and returns those whose cause has lasted long enough. */
    List<Seen> lasting(Alarms alarms, Predicate<Alarm> wanted, Instant now) {
        Map<NoticeKey, Seen> next = new LinkedHashMap<>();
        alarms.raised().values().stream().filter(wanted).forEach(alarm -> {
            NoticeKey key = alarm.key();
            Seen before = seen.get(key);
            next.put(
                    key,
                    new Seen(
                            alarm,
                            before == null || before.since().isAfter(now) ? now : before.since(),
                            alarms.patience(alarm)));
        });
        seen = next;
        // What falls a moment later by the same cause belongs into the same message.
        Set<String> causes = next.values().stream()
                .filter(one -> !one.ready().isAfter(now))
                .map(one -> one.alarm().root())
                .collect(Collectors.toSet());
        return next.values().stream()
                .filter(one -> causes.contains(one.alarm().root()))
                .toList();
    }

    /** Takes the causes that the previous process left open. */
    void inherit(List<Cause> open, Instant now) {
        inherited.putAll(new Alarms(new Verdict(Condition.UNKNOWN, "", open, Map.of(), Map.of()), _ -> false).raised());
        settled = now.plus(SETTLING);
    }

    /** Returns each alarm of the previous process that this one has not found again, once. */
    List<Alarm> notFoundAgain(Predicate<NoticeKey> told, Instant now) {
        inherited.keySet().removeIf(told);
        List<Alarm> gone = now.isBefore(settled)
                ? List.of()
                : inherited.values().stream()
                        .filter(alarm -> !seen.containsKey(alarm.key()))
                        .toList();
        gone.forEach(alarm -> inherited.remove(alarm.key()));
        return gone;
    }

    /** Returns when an alarm's wait ends next. */
    Optional<Instant> nextReady(Instant now) {
        return Stream.concat(seen.values().stream().map(Seen::ready), Stream.of(settled))
                .filter(now::isBefore)
                .min(Instant::compareTo);
    }
}
