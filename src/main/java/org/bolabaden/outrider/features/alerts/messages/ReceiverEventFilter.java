package org.bolabaden.outrider.features.alerts.messages;

import java.util.Set;
import org.bolabaden.outrider.core.config.settings.NotificationReceiver;
import org.bolabaden.outrider.core.config.settings.NotificationReceiver.Selection;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.FaultKey;
import org.bolabaden.outrider.support.events.FaultKind;

/**
 * Which events one receiver is sent, and how often.
 *
 * @param receiver the receiver's name, so that it is not notified of its own failures
 * @param readByPeople whether it gets one message for an incident from the whole fleet, and not each node's own view
 */
public record ReceiverEventFilter(
        String receiver, Selection selection, NotificationReceiver.Pace pace, boolean readByPeople) {
    // The overview has a cause for each of these. Coming at times of their own, they would make more messages of one
    // incident.
    private static final Set<FaultKind> IN_THE_OVERVIEW = Set.of(
            FaultKind.BACKEND,
            FaultKind.OUTLIER,
            FaultKind.FAILING,
            FaultKind.FRONT_DOOR,
            FaultKind.GONE,
            FaultKind.PANIC,
            FaultKind.ISOLATION,
            FaultKind.HAPROXY,
            FaultKind.TRAEFIK,
            FaultKind.SLOW,
            FaultKind.TRAEFIK_API,
            FaultKind.TRAEFIK_METRICS,
            FaultKind.DOCKER,
            FaultKind.PEER,
            FaultKind.HOP,
            FaultKind.RECEIVER);

    /** The rules of a receiver. */
    public static ReceiverEventFilter of(NotificationReceiver receiver) {
        return new ReceiverEventFilter(
                receiver.name(),
                receiver.selection(),
                receiver.pace(),
                receiver.target().isReadByPeople());
    }

    /**
     * Returns true if the receiver is spared the symptoms of a cause. One that selects by names might not get the
     * cause.
     */
    boolean skipsSymptoms() {
        return readByPeople
                && selection.events().isEmpty()
                && selection.services().isEmpty();
    }

    AlertDelay delay() {
        return new AlertDelay(pace.alertAfter());
    }

    boolean isOwnFailure(Alert alert) {
        return alert.cause().kind() == CauseKind.RECEIVER
                && alert.cause().subject().equals(receiver);
    }

    /**
     * Returns whether the event could matter to the receiver. It is cheap enough for the thread that emits the event.
     */
    public boolean concerns(Event event) {
        if (concernsThisReceiver(event)) {
            return false;
        }
        return switch (AlertTransition.of(event)) {
            case CLOSES, CLOSES_WITH_NEWS, FORGETS -> true;
            case OPENS, NEWS -> selects(event) || EventDebouncer.endsACopy(event);
        };
    }

    /** Returns whether the event is severe enough, selected by the receiver, and not muted. */
    boolean selects(Event event) {
        return !event.isMuted()
                && !(skipsSymptoms()
                        && (event.level() != Event.Level.INFO || AlertTransition.of(event) == AlertTransition.OPENS)
                        && FaultKind.of(event).filter(IN_THE_OVERVIEW::contains).isPresent())
                && event.level().compareTo(selection.minLevel()) >= 0
                && (selection.events().isEmpty() || selection.events().contains(event.name()))
                && (selection.services().isEmpty()
                        || event.service()
                                .filter(name -> selection.services().stream()
                                        .map(ServiceName::value)
                                        .anyMatch(name::equals))
                                .isPresent());
    }

    private boolean concernsThisReceiver(Event event) {
        FaultKey key = FaultKey.of(event);
        return key.isOf(FaultKind.RECEIVER)
                && key.backend().filter(receiver::equals).isPresent();
    }
}
