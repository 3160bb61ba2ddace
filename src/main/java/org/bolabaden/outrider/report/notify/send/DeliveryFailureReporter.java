package org.bolabaden.outrider.report.notify.send;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;

/**
 * Reports a receiver that does not take messages, as a cause and by events. One thread changes it, and any may read it.
 */
final class DeliveryFailureReporter {
    private final String receiver;
    private final EventSink events;
    private volatile Optional<Cause> cause = Optional.empty();

    DeliveryFailureReporter(String receiver, EventSink events) {
        this.receiver = receiver;
        this.events = events;
    }

    Optional<Cause> cause() {
        return cause;
    }

    void begins(String why, Instant now) {
        Optional<Instant> since = cause.map(Cause::since);
        cause = Optional.of(Cause.ofConfiguration(
                CauseKind.RECEIVER,
                receiver,
                "alerts cannot be delivered to the receiver " + receiver,
                why,
                "Look at that receiver, and at its entry under 'notify:' in watcher.yaml. 'outrider notify --test "
                        + receiver + "' sends a test alert.",
                since.orElse(now)));
        if (since.isEmpty()) {
            events.emit(Event.warn("notification_failed").backend(receiver).reason(why));
        }
    }

    void ends(Instant now) {
        Optional<Cause> ended = cause;
        cause = Optional.empty();
        ended.ifPresent(fault -> events.emit(recovery().took(Duration.between(fault.since(), now))));
    }

    Event recovery() {
        return Event.info("notification_recovered").backend(receiver).reason("messages arrive again");
    }
}
