package org.bolabaden.outrider.features.alerts.messages;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.bolabaden.outrider.support.events.Event;

/**
 * The state of one fault for one receiver.
 *
 * @param event the event that opened it, or the worst or latest one since
 * @param since when it began
 * @param notifiedAt when the receiver was last notified of it; empty if not yet
 * @param end how and when it ended; empty while it continues
 * @param worse whether it has got worse since the receiver was notified
 * @param alert the part of the overview that it is; empty if events begin and end it
 */
record FaultNotificationState(
        Event event,
        Instant since,
        Optional<Instant> notifiedAt,
        Optional<End> end,
        boolean worse,
        Optional<Alert> alert) {
    /** How a fault ended. */
    record End(Instant at, Optional<String> reason, boolean forgotten) {}

    static FaultNotificationState open(Event event, Instant at) {
        return new FaultNotificationState(event, at, Optional.empty(), Optional.empty(), false, Optional.empty());
    }

    /** Returns the fault as that part of the overview. */
    FaultNotificationState of(Alert latest) {
        Alert next = alert.filter(_ -> notifiedAt.isPresent())
                .map(latest::continuing)
                .orElse(latest);
        return new FaultNotificationState(event, since, notifiedAt, end, worse, Optional.of(next));
    }

    /** Returns true for a site or node that is down, or for the cause of that, if the receiver does not know of it. */
    boolean isNewOutage() {
        return notifiedAt.isEmpty()
                && alert.filter(alert -> alert.isOutage() || alert.isRootFault())
                        .isPresent();
    }

    /** Returns the fault after a further event about it. A fault that had ended is open again. */
    FaultNotificationState goesOn(Event more) {
        boolean worsened = more.level().compareTo(event.level()) > 0;
        Event now = more.level().compareTo(event.level()) >= 0 ? more : event;
        return new FaultNotificationState(
                now, since, notifiedAt, Optional.empty(), worse || (worsened && notifiedAt.isPresent()), alert);
    }

    FaultNotificationState over(Instant at, Optional<String> reason) {
        return new FaultNotificationState(
                event, since, notifiedAt, Optional.of(new End(at, reason, false)), worse, alert);
    }

    /** Returns the fault after its service was removed or forgotten. */
    FaultNotificationState forgotten(Instant at, Optional<String> reason) {
        return new FaultNotificationState(
                event, since, notifiedAt, Optional.of(new End(at, reason, true)), worse, alert);
    }

    boolean isForgotten() {
        return end.filter(End::forgotten).isPresent();
    }

    /** Returns the fault as one of which the receiver does not know. */
    FaultNotificationState unnotified() {
        return new FaultNotificationState(event, since, Optional.empty(), end, false, alert);
    }

    FaultNotificationState notified(Instant at) {
        return new FaultNotificationState(event, since, Optional.of(at), end, false, alert);
    }

    boolean isOver() {
        return end.isPresent();
    }

    /** Returns whether the receiver has yet to learn of the fault, of its higher severity, or of its end. */
    boolean isUnnotified() {
        return notifiedAt.isEmpty() || worse || end.isPresent();
    }

    NotificationLine line(NotificationLine.Kind kind, int times) {
        return new NotificationLine(
                kind,
                event.level(),
                event.name(),
                event.service(),
                event.backend(),
                end.flatMap(End::reason).or(event::reason).orElse(""),
                since,
                end.map(last -> Duration.between(since, last.at())),
                times,
                alert,
                AlertTransition.key(event));
    }
}
