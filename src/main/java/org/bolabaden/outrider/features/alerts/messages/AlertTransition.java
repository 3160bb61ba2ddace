package org.bolabaden.outrider.features.alerts.messages;

import java.util.Optional;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.FaultKey;
import org.bolabaden.outrider.support.events.FaultKind;

/** What an event means for the fault that it concerns. */
enum AlertTransition {
    /** The event begins the fault, or shows that it continues. */
    OPENS,
    /** The event ends the fault, and is not worth a message by itself. */
    CLOSES,
    /**
     * The event ends the fault. Without an open fault, it is sent as a one-off event to receivers that select its
     * level.
     */
    CLOSES_WITH_NEWS,
    /** The event ends all faults of its service, which is no longer wanted. They have not recovered. */
    FORGETS,

    /** The event has no end, and is sent once by itself. */
    NEWS;

    static AlertTransition of(Event event) {
        FaultKind kind = FaultKind.of(event).filter(FaultKind::isAlert).orElse(null);
        if (kind == null) {
            return NEWS;
        }
        return switch (event.name()) {
            // A backend that is released from a hold-down may still be down.
            case "backend_released" -> event.to().equals(Optional.of("up")) ? CLOSES : OPENS;
            case "route_removed", "route_forgotten" -> FORGETS;
            case "primary_offered", "registry_loaded" -> CLOSES_WITH_NEWS;
            default -> kind.begins().contains(event.name()) ? OPENS : CLOSES;
        };
    }

    /** Returns the key under which a receiver knows the event. One-off events are alike if their names are. */
    static FaultKey key(Event event) {
        return of(event) == NEWS ? new FaultKey(event.name(), event.service(), event.backend()) : FaultKey.of(event);
    }
}
