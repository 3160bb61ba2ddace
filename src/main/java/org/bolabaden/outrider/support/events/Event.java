package org.bolabaden.outrider.support.events;

import java.time.Duration;
import java.util.Optional;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;
import org.bolabaden.outrider.support.observe.PrintableText;

/**
 * Something that happened and that an operator may want to know. An event reports a change of state, never a state that
 * merely continues.
 *
 * @param level the severity
 * @param name the event's name in snake case; one of a small fixed set, used as a Loki label
 * @param service the service concerned, if any
 * @param backend the backend concerned ({@code host:port}), if any
 * @param from the state before
 * @param to the state after
 * @param reason one line for people that says why, never with a secret
 * @param duration how long it took
 * @param subject tells a fault from others of its kind, service and backend, such as a file; the log does not have it
 * @param isMuted whether it must trigger no notification
 */
public record Event(
        Level level,
        String name,
        Optional<String> service,
        Optional<String> backend,
        Optional<String> from,
        Optional<String> to,
        Optional<String> reason,
        Optional<Duration> duration,
        Optional<String> subject,
        boolean isMuted) {

    // The length limit of a text. It exceeds all of Outrider's own messages, so only text from outside is cut.
    private static final int MAX_TEXT = 2_000;

    /** Reduces every text to one line of printable characters, wherever it came from. */
    public Event {
        service = service.map(Event::line);
        backend = backend.map(Event::line);
        from = from.map(Event::line);
        to = to.map(Event::line);
        reason = reason.map(Event::line);
    }

    private static String line(String text) {
        return PrintableText.line(text, MAX_TEXT);
    }

    /** The severity of an event. */
    public enum Level implements LowerCaseEnum {
        INFO,
        WARN,
        ERROR
    }

    /** Creates an event about normal operation. */
    public static Event info(String name) {
        return of(Level.INFO, name);
    }

    /** Creates an event that an operator should look at. */
    public static Event warn(String name) {
        return of(Level.WARN, name);
    }

    /** Creates an event about a fault that needs fixing. */
    public static Event error(String name) {
        return of(Level.ERROR, name);
    }

    public static Event of(Level level, String name) {
        return new Event(
                level,
                name,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                false);
    }

    public Event service(Object value) {
        return at(Optional.of(value.toString()), backend);
    }

    public Event backend(Object value) {
        return at(service, Optional.of(value.toString()));
    }

    /** Returns this event with the states before and after the change. */
    public Event change(Object before, Object after) {
        return new Event(
                level,
                name,
                service,
                backend,
                Optional.of(before.toString()),
                Optional.of(after.toString()),
                reason,
                duration,
                subject,
                isMuted);
    }

    public Event reason(String value) {
        return new Event(level, name, service, backend, from, to, Optional.of(value), duration, subject, isMuted);
    }

    /** Returns this event at level info, which triggers no notification, with the reason for muting it. */
    public Event muted(String why) {
        String text = "muted: " + why + reason.map(own -> "; " + own).orElse("");
        return new Event(Level.INFO, name, service, backend, from, to, Optional.of(text), duration, subject, true);
    }

    public Event took(Duration value) {
        return new Event(level, name, service, backend, from, to, reason, Optional.of(value), subject, isMuted);
    }

    public Event about(Object value) {
        return new Event(
                level, name, service, backend, from, to, reason, duration, Optional.of(value.toString()), isMuted);
    }

    /** Returns this event for that service and backend. */
    public Event at(Optional<String> otherService, Optional<String> otherBackend) {
        return new Event(level, name, otherService, otherBackend, from, to, reason, duration, subject, isMuted);
    }

    /** Returns another event about the same thing. */
    Event followedBy(Level otherLevel, String otherName) {
        return new Event(otherLevel, otherName, service, backend, from, to, reason, Optional.empty(), subject, false);
    }

    public Event mutedBy(Optional<String> why) {
        return why.map(this::muted).orElse(this);
    }
}
