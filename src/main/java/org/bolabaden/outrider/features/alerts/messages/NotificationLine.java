package org.bolabaden.outrider.features.alerts.messages;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.bolabaden.outrider.support.events.AlertType;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.FaultKey;

/**
 * One line of a message.
 *
 * @param kind what the line reports
 * @param level the severity that it has or had
 * @param event the name of the event that opened the fault, or of the one-off event
 * @param reason why, or why it is over; "" if no reason was given
 * @param since when it began
 * @param lasted how long it took; empty: it continues, or is a one-off event
 * @param times how often it came; 1 or more
 * @param alert the part of the overview that it reports; empty for an event
 */
public record NotificationLine(
        Kind kind,
        Event.Level level,
        String event,
        Optional<String> service,
        Optional<String> backend,
        String reason,
        Instant since,
        Optional<Duration> lasted,
        int times,
        Optional<Alert> alert,
        FaultKey key) {

    /** Creates the line for an event. */
    public NotificationLine(
            Kind kind,
            Event.Level level,
            String event,
            Optional<String> service,
            Optional<String> backend,
            String reason,
            Instant since,
            Optional<Duration> lasted,
            int times) {
        this(
                kind,
                level,
                event,
                service,
                backend,
                reason,
                since,
                lasted,
                times,
                Optional.empty(),
                AlertTransition.key(Event.of(level, event).at(service, backend)));
    }

    boolean is(AlertType type) {
        return alert.filter(alert -> alert.type() == type).isPresent();
    }

    /** The kinds of line, in the order in which a message lists them. */
    public enum Kind {
        /** A new fault, or one that got worse. */
        BAD("problem"),
        /** A one-off event, which has no end. */
        NEWS("news"),
        /** A fault that was reported before and still continues. */
        STILL("still"),
        /** A fault that was reported before and is now over. */
        OVER("over"),
        /** A fault that was reported before, and whose service was removed or forgotten without having recovered. */
        FORGOTTEN("forgotten"),
        /** A fault that began and ended before it could be reported. */
        BRIEF("brief");

        private final String word;

        Kind(String word) {
            this.word = word;
        }

        /** Returns the kind as it is written in JSON. */
        public String word() {
            return word;
        }
    }
}
