package org.bolabaden.outrider.report.notify;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.observe.Event;

/**
 * What a receiver is yet to learn of things that are over: one-off events, and faults that ended before they were told.
 * Not thread-safe.
 */
final class PendingOneOffNotifications {
    private static final int BRIEF_TIMES_TO_TELL = 3;
    private static final Duration BRIEF_KEPT = Duration.ofHours(1);
    // Events beyond this limit are only counted.
    private static final int MAX = 200;

    private final Map<FaultDedupKey, Counted> news = new LinkedHashMap<>();
    private final Map<FaultDedupKey, Counted> briefs = new LinkedHashMap<>();
    private long missed;

    /**
     * An event or brief fault with the number of times that it occurred.
     *
     * @param notification the last occurrence
     */
    private record Counted(FaultNotificationState notification, int times) {
        static Counted again(Counted before, Counted one) {
            return new Counted(one.notification(), before.times() + 1);
        }

        boolean isForgotten(Instant now) {
            return times < BRIEF_TIMES_TO_TELL && !notification.since().isAfter(now.minus(BRIEF_KEPT));
        }

        NotificationLine item(NotificationLine.Kind kind) {
            return notification.item(kind, times);
        }
    }

    void addNews(Event event, Instant at) {
        FaultDedupKey key = FaultDedupKey.of(event);
        if (news.containsKey(key) || news.size() < MAX) {
            news.merge(key, new Counted(FaultNotificationState.open(event, at), 1), Counted::again);
        } else {
            missed++;
        }
    }

    void addBrief(FaultDedupKey key, FaultNotificationState over, Instant at) {
        briefs.values().removeIf(brief -> brief.isForgotten(at));
        if (briefs.containsKey(key) || briefs.size() < MAX) {
            briefs.merge(key, new Counted(over, 1), Counted::again);
        }
    }

    void miss(long events) {
        missed += events;
    }

    long missed() {
        return missed;
    }

    void drop(BiPredicate<FaultDedupKey, FaultNotificationState> needless) {
        List.of(news, briefs)
                .forEach(all -> all.entrySet()
                        .removeIf(one ->
                                needless.test(one.getKey(), one.getValue().notification())));
    }

    void dropBriefs(Predicate<FaultDedupKey> needless) {
        briefs.keySet().removeIf(needless);
    }

    boolean areWorthAMessage() {
        return missed > 0
                || !news.isEmpty()
                || briefs.values().stream().anyMatch(brief -> brief.times() >= BRIEF_TIMES_TO_TELL);
    }

    List<NotificationLine> items(Instant now) {
        return Stream.concat(
                        news.values().stream().map(counted -> counted.item(NotificationLine.Kind.NEWS)),
                        briefs.values().stream()
                                .filter(brief -> !brief.isForgotten(now))
                                .map(brief -> brief.item(NotificationLine.Kind.BRIEF)))
                .toList();
    }

    /** Hands each to the consumer, and forgets them all. */
    void told(BiConsumer<FaultDedupKey, FaultNotificationState> sent) {
        List.of(news, briefs).forEach(all -> all.forEach((key, one) -> sent.accept(key, one.notification())));
        news.clear();
        briefs.clear();
        missed = 0;
    }
}
