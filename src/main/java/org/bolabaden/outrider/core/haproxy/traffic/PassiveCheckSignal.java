package org.bolabaden.outrider.core.haproxy.traffic;

import java.util.Optional;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;

/** A sign in HAProxy's counters that a server has a fault. It triggers a check, and is not a verdict. */
public enum PassiveCheckSignal implements LowerCaseEnum {
    /** HAProxy's attempts to connect to the server failed. */
    CONNECT_ERRORS,
    /** The server's responses broke off or did not come. */
    RESPONSE_ERRORS,
    /** Requests went in and sessions are open, but not a byte came back: what a hang looks like before any timeout. */
    STALL;

    /**
     * Returns the strongest sign in two readings of one server's counters.
     *
     * @return empty if there is no sign, or if the later reading comes from a new worker with fresh counters
     */
    static Optional<PassiveCheckSignal> between(ServerCounters before, ServerCounters after) {
        boolean anew = after.sessionsTotal() < before.sessionsTotal() || after.bytesIn() < before.bytesIn();
        if (anew) {
            return Optional.empty();
        }
        if (after.connectErrors() > before.connectErrors()) {
            return Optional.of(CONNECT_ERRORS);
        }
        if (after.responseErrors() > before.responseErrors()) {
            return Optional.of(RESPONSE_ERRORS);
        }
        boolean asked = after.sessionsTotal() > before.sessionsTotal() || after.bytesIn() > before.bytesIn();
        boolean silent = after.bytesOut() == before.bytesOut() && before.sessions() > 0 && after.sessions() > 0;
        return asked && silent ? Optional.of(STALL) : Optional.empty();
    }
}
