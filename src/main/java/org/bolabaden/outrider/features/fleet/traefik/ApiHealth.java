package org.bolabaden.outrider.features.fleet.traefik;

import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.events.Fault;
import org.bolabaden.outrider.support.events.Faults;

/**
 * Counts the polls of Traefik's API that failed, and reports when it fails and recovers. One thread reports; any thread
 * may ask.
 */
public final class ApiHealth {

    /**
     * How long the API's first response may take, since Traefik needs some seconds to load Outrider's own router to it.
     */
    public static final Duration FIRST_RESPONSE = TraefikApiRouterInstaller.TIMEOUT.multipliedBy(4);

    private static final int REPORTED_AT = 3;

    private final Faults unreadable;
    private final BooleanSupplier answersLate;
    private final Faults downReport;
    private volatile Optional<String> lastFault = Optional.empty();
    private volatile Optional<String> silence = Optional.empty();

    private int unanswered;

    /** Creates the count for a Traefik of whose speed nothing is known. */
    public ApiHealth(EventSink events) {
        this(events, () -> false);
    }

    ApiHealth(EventSink events, BooleanSupplier answersLate) {
        this.answersLate = answersLate;
        this.unreadable = new Faults(events);
        this.downReport = new Faults(events);
    }

    /** Returns why the last poll of Traefik's API failed; empty if it succeeded. */
    public Optional<String> lastFault() {
        return lastFault;
    }

    /** Returns why the last poll failed, but only after several failures in a row. */
    Optional<String> fault() {
        return lastFault.filter(_ -> !unreadable.present().isEmpty());
    }

    /** Returns true if several polls in a row have failed, and not because Traefik is busy. */
    public boolean isUnreadable() {
        return fault().isPresent() && !isSlow();
    }

    /** Returns why Traefik counts as down; empty if it does not. */
    public Optional<String> silence() {
        return silence;
    }

    /**
     * Returns true if Traefik answers other connections late, so that a timeout shows neither its death nor a wrong
     * setting.
     */
    boolean isSlow() {
        return answersLate.getAsBoolean();
    }

    /** Returns true if the last poll got no response at all. */
    boolean isUnanswered() {
        return unanswered > 0;
    }

    /** Forgets all failed polls of Traefik's API. */
    void clear() {
        unreadable.clear();
        lastFault = Optional.empty();
        answered();
    }

    /** Records that a server answers at the address of Traefik's API, even if the response is of no use. */
    void answered() {
        unanswered = 0;
        silence = Optional.empty();
        downReport.clear();
    }

    /** Records that no server answers at the address of Traefik's API. */
    void unanswered(String where) {
        if (++unanswered >= REPORTED_AT) {
            String why = "it does not answer (" + where + ")";
            silence = Optional.of(why);
            downReport.set(Fault.of(Event.error("traefik_down").reason(why + "; start it, or correct traefik.api")));
        }
    }

    /** Counts a failed poll. */
    void failed(String why) {
        lastFault = Optional.of(why);
        unreadable.set(Fault.of(Event.warn("traefik_api_failed").reason(why)).inARow(REPORTED_AT));
    }
}
