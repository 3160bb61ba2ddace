package org.bolabaden.outrider.traefik;

import java.util.Optional;
import org.bolabaden.outrider.observe.Event;
import org.bolabaden.outrider.observe.EventSink;
import org.bolabaden.outrider.observe.Trouble;

/** Counts the polls of Traefik's API that failed, and reports when it fails and recovers. One thread reports; any thread may ask. */
final class ApiHealth {
    private static final int TOLD_AT = 3;

    private final EventSink events;
    private final Trouble death;
    private volatile Optional<String> lastFault = Optional.empty();
    private volatile Optional<String> silence = Optional.empty();
    private volatile int failures;
    private int unanswered;
    private boolean toldOfAnswer;

    ApiHealth(EventSink events) {
        this.events = events;
        this.death = new Trouble(events);
    }

    /** Why the last poll failed. */
    Optional<String> lastFault() {
        return lastFault;
    }

    /** Why the last polls failed, once there were several. */
    Optional<String> fault() {
        return lastFault.filter(any -> failures >= TOLD_AT);
    }

    /** Why Traefik counts as down. */
    Optional<String> silence() {
        return silence;
    }

    /** Returns true if the last poll got no answer at all. */
    boolean isUnanswered() {
        return unanswered > 0;
    }

    void succeeded(TraefikApi api) {
        if (failures >= TOLD_AT) {
            events.emit(Event.info("traefik_api_recovered").reason(api + " answers"));
        }
        clear();
    }

    /** Forgets all failures. */
    void clear() {
        failures = 0;
        toldOfAnswer = false;
        lastFault = Optional.empty();
        answered();
    }

    /** Notes that a server answers, whether or not the answer is of use. */
    void answered() {
        unanswered = 0;
        silence = Optional.empty();
        death.ends(() -> Event.info("traefik_up").reason("Traefik answers again"));
    }

    /** Notes that no server answers. */
    void unanswered(String where) {
        if (++unanswered >= TOLD_AT) {
            String why = "it does not answer (" + where + ")";
            silence = Optional.of(why);
            death.begins(() -> Event.error("traefik_down").reason(why + "; start it, or correct traefik.api"));
        }
    }

    /** Reports the third failure in a row. If Traefik was down then, its first refusal is reported too, since that has another remedy. */
    void failed(String why) {
        lastFault = Optional.of(why);
        int count = failures + 1;
        failures = count;
        if (count == TOLD_AT || (count > TOLD_AT && !isUnanswered() && !toldOfAnswer)) {
            toldOfAnswer = !isUnanswered();
            events.emit(Event.warn("traefik_api_failed").reason(why));
        }
    }
}
