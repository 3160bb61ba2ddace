package org.bolabaden.outrider.report.notify;

import java.util.Optional;
import org.bolabaden.outrider.support.observe.AlarmType;
import org.bolabaden.outrider.support.observe.Event;

/**
 * Identifies a problem, so that it is reported once however many events it causes.
 *
 * @param kind the name of the problem's kind, or the event's name if it has no kind
 */
record ProblemKey(String kind, Optional<String> service, Optional<String> backend) {
    static ProblemKey of(Event event) {
        return ProblemKind.of(event)
                .map(family -> family.subject(event))
                .orElseGet(() -> new ProblemKey(event.name(), event.service(), event.backend()));
    }

    /** Returns the key of the service's outage. */
    static ProblemKey ofOutage(Optional<String> service) {
        return new ProblemKey(AlarmType.SITE_DOWN.word(), service, service);
    }

    static EventRole role(Event event) {
        return ProblemKind.of(event).map(family -> family.role(event)).orElse(EventRole.NEWS);
    }

    /**
     * Returns whether the problem concerns something that the settings or the registry list. A Sentinel does not count,
     * because it can also be discovered through other Sentinels. Neither does a lost name, which the registry may lack.
     */
    boolean isListed() {
        return (service.isPresent() && !isOf(ProblemKind.GONE))
                || isOf(ProblemKind.OUTPUT)
                || isOf(ProblemKind.RECEIVER);
    }

    boolean isOf(ProblemKind family) {
        return kind.equals(family.name());
    }
}
