package org.bolabaden.outrider.features.alerts.messages;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.report.overview.RedeployAlertSuppression;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.FaultKey;
import org.bolabaden.outrider.support.events.FaultKind;

/**
 * Keeps from a receiver the events that open a fault, until that has outlasted the {@link AlertDelay}. One that ends
 * sooner leaves no trace. Without a delay only the events of containers wait: for the {@link RedeployAlertSuppression},
 * or else as long as an alert does. Not thread-safe.
 */
final class EventDebouncer {
    private static final Set<FaultKind> OF_AN_UPDATE = Set.of(
            FaultKind.BACKEND,
            FaultKind.OUTLIER,
            FaultKind.FRONT_DOOR,
            FaultKind.FAILING,
            FaultKind.GONE,
            FaultKind.ROUTE);

    private final Map<FaultKey, FaultNotificationState> waiting = new LinkedHashMap<>();
    private RedeployAlertSuppression suppression = RedeployAlertSuppression.NONE;

    /** Returns true if the event, which opens a fault, has to wait. */
    boolean holds(Event event, ReceiverEventFilter filter, Instant at) {
        boolean ofUpdate = filter.selection().events().isEmpty()
                && FaultKind.of(event).filter(OF_AN_UPDATE::contains).isPresent()
                && (isUpdating(event)
                        || event.service()
                                .filter(suppression.containers()::contains)
                                .isPresent());
        if (!filter.delay().isSet() && !ofUpdate) {
            return false;
        }
        waiting.merge(FaultKey.of(event), FaultNotificationState.open(event, at), (known, _) -> known.goesOn(event));
        return true;
    }

    /** Drops what the event ends. */
    void endBy(Event event) {
        if (endsACopy(event)) {
            drop(key -> key.service().equals(event.service()) && key.backend().equals(event.backend()));
        } else if (AlertTransition.of(event) == AlertTransition.FORGETS) {
            drop(key -> key.service().equals(event.service()));
        } else if (AlertTransition.of(event) == AlertTransition.CLOSES
                || AlertTransition.of(event) == AlertTransition.CLOSES_WITH_NEWS) {
            waiting.remove(FaultKey.of(event));
        }
    }

    static boolean endsACopy(Event event) {
        return event.name().equals("backend_absent");
    }

    void drop(Predicate<FaultKey> ended) {
        waiting.keySet().removeIf(ended);
    }

    /** Takes the present overview's grace, and returns the faults that have lasted long enough. */
    List<FaultNotificationState> lasting(RedeployAlertSuppression present, AlertDelay delay, Instant now) {
        suppression = present;
        List<FaultNotificationState> due = waiting.values().stream()
                .filter(notification -> !ready(notification, delay).isAfter(now)
                        || notification.since().isAfter(now))
                .toList();
        due.forEach(notification -> waiting.remove(FaultKey.of(notification.event())));
        return due;
    }

    private Instant ready(FaultNotificationState notification, AlertDelay delay) {
        if (delay.isSet()) {
            return notification.since().plus(delay.untilAlert());
        }
        return notification
                .since()
                .plus(isUpdating(notification.event()) ? RedeployAlertSuppression.MAX_UPDATE : Alert.MIN_DURATION);
    }

    private boolean isUpdating(Event event) {
        return event.service().filter(suppression.updating()::contains).isPresent();
    }

    /** Returns when each wait ends. */
    Stream<Instant> ends(AlertDelay delay) {
        return waiting.values().stream().map(notification -> ready(notification, delay));
    }
}
