package org.bolabaden.outrider.features.alerts.messages;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.settings.NotificationReceiver.Pace;
import org.bolabaden.outrider.core.config.settings.NotificationReceiver.Selection;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.support.events.Event;

/** A tracker, and a time that passes when it is told to. */
final class Heard {
    static final Instant START = Instant.parse("2026-11-28T10:00:00Z");

    private final NotificationTracker tracker;
    private Instant now = START;

    Heard(ReceiverEventFilter filter) {
        tracker = new NotificationTracker("node1", filter, START);
    }

    static ReceiverEventFilter filter() {
        return new ReceiverEventFilter("phone", Selection.DEFAULT, Pace.WEBHOOK, false);
    }

    static ReceiverEventFilter filter(Event.Level level, Set<String> events, Set<String> services) {
        return new ReceiverEventFilter(
                "phone",
                new Selection(
                        level, events, services.stream().map(ServiceName::new).collect(Collectors.toSet())),
                Pace.WEBHOOK,
                false);
    }

    static Event down(String service, String backend) {
        return Event.warn("backend_down")
                .service(service)
                .backend(backend)
                .change("up", "down")
                .reason("refused");
    }

    static Event up(String service, String backend) {
        return Event.info("backend_up")
                .service(service)
                .backend(backend)
                .change("down", "up")
                .reason("2 checks passed");
    }

    Heard hears(Event event) {
        tracker.onEvent(event, now);
        return this;
    }

    Heard after(Duration time) {
        now = now.plus(time);
        return this;
    }

    Heard after(int seconds) {
        return after(Duration.ofSeconds(seconds));
    }

    NotificationTracker tracker() {
        return tracker;
    }

    Instant now() {
        return now;
    }

    /** The message that is due now and arrives; empty: none is. */
    Optional<NotificationMessage> told() {
        if (tracker.due(now).filter(at -> !at.isAfter(now)).isEmpty()) {
            return Optional.empty();
        }
        NotificationMessage message = tracker.message(now);
        tracker.markNotified(message);
        return Optional.of(message);
    }

    /** Goes to the time at which the next message is due, and has it arrive. */
    NotificationMessage next() {
        now = tracker.due(now).orElseThrow(() -> new AssertionError("nothing is due"));
        return told().orElseThrow();
    }
}
