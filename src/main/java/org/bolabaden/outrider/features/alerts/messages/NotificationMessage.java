package org.bolabaden.outrider.features.alerts.messages;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.support.events.Event;

/**
 * One notification to one receiver.
 *
 * @param node the node whose sidecar sends it
 * @param at when it is sent
 * @param lines the lines of the message, the worst first
 * @param open how many faults, reported earlier or in this message, are not over
 * @param missed how many events were dropped because too many came at once
 * @param heldBack how long the message was delayed by the rate limit or an unreachable receiver; empty if it was not
 * @param test whether it is only a test
 */
public record NotificationMessage(
        String node,
        Instant at,
        List<NotificationLine> lines,
        int open,
        long missed,
        Optional<Duration> heldBack,
        boolean test) {
    private static final Comparator<NotificationLine> ORDER = Comparator.comparing(NotificationLine::kind)
            .thenComparing(NotificationLine::level, Comparator.reverseOrder())
            .thenComparingInt(line -> line.alert().map(Alert::rank).orElse(Integer.MAX_VALUE))
            .thenComparing(NotificationLine::since)
            .thenComparing(line -> line.service().orElse(""))
            .thenComparing(line -> line.backend().orElse(""));

    public NotificationMessage {
        lines = lines.stream().sorted(ORDER).toList();
    }

    /** Returns a test message, which has no items. */
    public static NotificationMessage test(String node, Instant at) {
        return new NotificationMessage(node, at, List.of(), 0, 0, Optional.empty(), true);
    }

    /** Returns the notification's severity: the highest among its open faults and one-off events, or else info. */
    public Event.Level level() {
        return lines.stream()
                .filter(line -> isBad(line.kind()))
                .map(NotificationLine::level)
                .max(Comparator.naturalOrder())
                .orElse(Event.Level.INFO);
    }

    static boolean isBad(NotificationLine.Kind kind) {
        return switch (kind) {
            case BAD, NEWS, STILL -> true;
            case OVER, FORGOTTEN, BRIEF -> false;
        };
    }
}
