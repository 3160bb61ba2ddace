package org.bolabaden.outrider.support.events;

import java.util.Optional;

/**
 * Identifies a fault, however many events it causes.
 *
 * @param kind the word of its kind, or the event's name if it has no kind
 * @param backend the backend, Sentinel, receiver or file that it concerns
 */
public record FaultKey(String kind, Optional<String> service, Optional<String> backend) {

    public static FaultKey of(Event event) {
        Optional<FaultKind> kind = FaultKind.of(event);
        // The event of a new primary names its server, and ends a fault of the whole service.
        return new FaultKey(
                kind.map(FaultKind::word).orElse(event.name()),
                event.service(),
                kind.equals(Optional.of(FaultKind.PRIMARY))
                        ? Optional.empty()
                        : event.subject().or(event::backend));
    }

    public boolean isOf(FaultKind other) {
        return kind.equals(other.word());
    }
}
