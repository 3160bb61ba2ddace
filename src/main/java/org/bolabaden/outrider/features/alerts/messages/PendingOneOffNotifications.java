package org.bolabaden.outrider.features.alerts.messages;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.FaultKey;

/**
 * What a receiver is yet to learn of things that are over: one-off events, and faults that ended before they were told.
 * Not thread-safe.
 */
final class PendingOneOffNotifications {
    private static final int MIN_BRIEF_TIMES = 3;
    private static final Duration BRIEF_KEPT = Duration.ofHours(1);
    // Events beyond this limit are only counted.
    private static final int MAX_ENTRIES = 200;

    private final Map<FaultKey, Counted> events = new LinkedHashMap<>();
    private final Map<FaultKey, Counted> briefs = new LinkedHashMap<>();
    private long missed;

    /**
     * An event or brief fault with the number of times that it occurred.
     *
     * @param notification the last occurrence
     */
    private record Counted(FaultNotificationState notification, int times) {
        static Counted again(Counted before, Counted counted) {
            return new Counted(counted.notification(), before.times() + 1);
        }

        boolean isForgotten(Instant now) {
            return times < MIN_BRIEF_TIMES && !notification.since().isAfter(now.minus(BRIEF_KEPT));
        }

        NotificationLine line(NotificationLine.Kind kind) {
            return notification.line(kind, times);
        }
    }

    void addEvent(Event event, Instant at) {
        FaultKey key = AlertTransition.key(event);
        if (events.containsKey(key) || events.size() < MAX_ENTRIES) {
            events.merge(key, new Counted(FaultNotificationState.open(event, at), 1), Counted::again);
        } else {
            missed++;
        }
    }

    void addBrief(FaultKey key, FaultNotificationState over, Instant at) {
        briefs.values().removeIf(brief -> brief.isForgotten(at));
        if (briefs.containsKey(key) || briefs.size() < MAX_ENTRIES) {
            briefs.merge(key, new Counted(over, 1), Counted::again);
        }
    }

    void miss(long count) {
        missed += count;
    }

    long missed() {
        return missed;
    }

    void drop(BiPredicate<FaultKey, FaultNotificationState> needless) {
        List.of(events, briefs)
                .forEach(all -> all.entrySet()
                        .removeIf(entry ->
                                needless.test(entry.getKey(), entry.getValue().notification())));
    }

    void dropBriefs(Predicate<FaultKey> needless) {
        briefs.keySet().removeIf(needless);
    }

    boolean areWorthAMessage() {
        return missed > 0
                || !events.isEmpty()
                || briefs.values().stream().anyMatch(brief -> brief.times() >= MIN_BRIEF_TIMES);
    }

    List<NotificationLine> lines(Instant now) {
        return Stream.concat(
                        events.values().stream().map(counted -> counted.line(NotificationLine.Kind.NEWS)),
                        briefs.values().stream()
                                .filter(brief -> !brief.isForgotten(now))
                                .map(brief -> brief.line(NotificationLine.Kind.BRIEF)))
                .toList();
    }

    /** Hands each to the consumer, and forgets them all. */
    void markNotified(BiConsumer<FaultKey, FaultNotificationState> sent) {
        List.of(events, briefs).forEach(all -> all.forEach((key, counted) -> sent.accept(key, counted.notification())));
        events.clear();
        briefs.clear();
        missed = 0;
    }
}
