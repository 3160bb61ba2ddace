package org.bolabaden.outrider.fleet.traefik;

import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.events.TrackedFault;

/**
 * Counts the polls of Traefik's API that failed, and reports when it fails and recovers. One thread reports; any thread
 * may ask.
 */
public final class ApiHealth {
    /** The words that a fault message contains if Traefik has no API. */
    public static final String API_OFF = "Traefik's API is switched off";

    /**
     * The words that a fault message contains if Outrider's own router to the API cannot be written into Traefik's
     * directory.
     */
    public static final String ROUTER_NOT_WRITTEN = ApiRouterFile.NAME + " cannot be written";

    /**
     * How long the API's first response may take, since Traefik needs some seconds to load Outrider's own router to it.
     */
    public static final Duration FIRST_RESPONSE = TraefikApiRouterInstaller.TIMEOUT.multipliedBy(4);

    private static final int REPORTED_AT = 3;

    private final EventSink events;
    private final BooleanSupplier answersLate;
    private final TrackedFault downReport;
    private volatile Optional<String> lastFault = Optional.empty();
    private volatile Optional<String> silence = Optional.empty();
    private volatile int failures;
    private int unanswered;
    private boolean refusalReported;

    /** Creates the count for a Traefik of whose speed nothing is known. */
    public ApiHealth(EventSink events) {
        this(events, () -> false);
    }

    ApiHealth(EventSink events, BooleanSupplier answersLate) {
        this.answersLate = answersLate;
        this.events = events;
        this.downReport = new TrackedFault(events);
    }

    /** Returns why the last poll of Traefik's API failed; empty if it succeeded. */
    public Optional<String> lastFault() {
        return lastFault;
    }

    /** Returns why the last poll failed, but only after several failures in a row. */
    Optional<String> fault() {
        return failures >= REPORTED_AT ? lastFault : Optional.empty();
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

    void succeeded(TraefikApi api) {
        if (failures >= REPORTED_AT) {
            events.emit(Event.info("traefik_api_recovered").reason(api + " answers"));
        }
        clear();
    }

    /** Forgets all failed polls of Traefik's API. */
    void clear() {
        failures = 0;
        refusalReported = false;
        lastFault = Optional.empty();
        answered();
    }

    /** Records that a server answers at the address of Traefik's API, even if the response is of no use. */
    void answered() {
        unanswered = 0;
        silence = Optional.empty();
        downReport.ends(() -> Event.info("traefik_up").reason("Traefik answers again"));
    }

    /** Records that no server answers at the address of Traefik's API. */
    void unanswered(String where) {
        if (++unanswered >= REPORTED_AT) {
            String why = "it does not answer (" + where + ")";
            silence = Optional.of(why);
            downReport.begins(() -> Event.error("traefik_down").reason(why + "; start it, or correct traefik.api"));
        }
    }

    /**
     * Counts a failed poll, and reports the third in a row. If Traefik was down then, its first refusal is reported
     * too, since a refusal has another remedy.
     */
    void failed(String why) {
        lastFault = Optional.of(why);
        int count = failures + 1;
        failures = count;
        if (count == REPORTED_AT || (count > REPORTED_AT && !isUnanswered() && !refusalReported)) {
            refusalReported = !isUnanswered();
            events.emit(Event.warn("traefik_api_failed").reason(why));
        }
    }
}
