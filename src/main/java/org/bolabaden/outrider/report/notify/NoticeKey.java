package org.bolabaden.outrider.report.notify;

import java.util.Optional;
import org.bolabaden.outrider.support.observe.AlarmType;
import org.bolabaden.outrider.support.observe.Event;

/**
 * Identifies a fault, so that it is reported once however many events it causes.
 *
 * @param kind the name of the fault's kind, or the event's name if it has no kind
 */
record NoticeKey(String kind, Optional<String> service, Optional<String> backend) {
    static NoticeKey of(Event event) {
        return NoticeKind.of(event)
                .map(family -> family.subject(event))
                .orElseGet(() -> new NoticeKey(event.name(), event.service(), event.backend()));
    }

    /** Returns the key of the service's outage. */
    static NoticeKey ofOutage(Optional<String> service) {
        return new NoticeKey(AlarmType.SITE_DOWN.word(), service, service);
    }

    static NoticeKey ofNodeOutage(String node) {
        return new NoticeKey(AlarmType.NODE_DOWN.word(), Optional.empty(), Optional.of(node));
    }

    static EventRole role(Event event) {
        return NoticeKind.of(event).map(family -> family.role(event)).orElse(EventRole.NEWS);
    }

    /**
     * Returns whether the fault concerns something that the settings or the registry list. A Sentinel does not count,
     * because it can also be discovered through other Sentinels. Neither does a lost name, which the registry may lack.
     */
    boolean isListed() {
        return (service.isPresent() && !isOf(NoticeKind.GONE)) || isOf(NoticeKind.OUTPUT) || isOf(NoticeKind.RECEIVER);
    }

    boolean isOf(NoticeKind family) {
        return kind.equals(family.name());
    }
}
