package org.bolabaden.outrider.report.notify;

import java.util.Optional;
import org.bolabaden.outrider.support.events.AlertType;
import org.bolabaden.outrider.support.events.Event;

/**
 * Identifies a fault, so that it is reported once however many events it causes.
 *
 * @param kind the name of the fault's kind, or the event's name if it has no kind
 */
record FaultDedupKey(String kind, Optional<String> service, Optional<String> backend) {
    static FaultDedupKey of(Event event) {
        return NotifiableFaultKind.of(event)
                .map(kind -> kind.key(event))
                .orElseGet(() -> new FaultDedupKey(event.name(), event.service(), event.backend()));
    }

    /** Returns the key of the service's outage. */
    static FaultDedupKey ofOutage(Optional<String> service) {
        return new FaultDedupKey(AlertType.SITE_DOWN.word(), service, service);
    }

    static FaultDedupKey ofNodeOutage(String node) {
        return new FaultDedupKey(AlertType.NODE_DOWN.word(), Optional.empty(), Optional.of(node));
    }

    static AlertTransition transition(Event event) {
        return NotifiableFaultKind.of(event).map(kind -> kind.transition(event)).orElse(AlertTransition.NEWS);
    }

    /**
     * Returns whether the fault concerns something that the settings or the registry list. A Sentinel does not count,
     * because it can also be discovered through other Sentinels. Neither does a lost name, which the registry may lack.
     */
    boolean isListed() {
        return (service.isPresent() && !isOf(NotifiableFaultKind.GONE))
                || isOf(NotifiableFaultKind.OUTPUT)
                || isOf(NotifiableFaultKind.RECEIVER);
    }

    boolean isOf(NotifiableFaultKind faultKind) {
        return kind.equals(faultKind.name());
    }
}
