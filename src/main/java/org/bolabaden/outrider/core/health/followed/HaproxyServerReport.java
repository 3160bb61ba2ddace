package org.bolabaden.outrider.core.health.followed;

import java.util.Optional;

/**
 * What HAProxy says of one server.
 *
 * @param message the last result of HAProxy's check, for operators; empty unless it failed
 * @param check the pace of that check; empty unless it runs, and the user has written it
 */
public record HaproxyServerReport(
        State state, Outcome outcome, Purpose purpose, String message, Optional<HaproxyCheckTiming> check) {
    public HaproxyServerReport(State state, Outcome outcome, Purpose purpose, String message) {
        this(state, outcome, purpose, message, Optional.empty());
    }

    /** Whether HAProxy uses the server. */
    public enum State {
        UP,
        DOWN,
        MAINTENANCE,
        UNRESOLVED
    }

    /** How HAProxy's last check ended. */
    public enum Outcome {
        /** HAProxy has no check for the server. */
        UNCHECKED,
        PENDING,
        PASSED,
        /** The server answered, but not as the check expects. */
        DECLINED,
        NO_CONNECTION,
        FAILED;

        public boolean fails() {
            return this == DECLINED || this == NO_CONNECTION || this == FAILED;
        }
    }

    /** What the socket reveals of the purpose of HAProxy's check. */
    public enum Purpose {
        HEALTH,
        /** A TCP server is asked at a second port or by a script. */
        PERHAPS_ROLE,
        ROLE,
        /** The check asks Patroni for the role, so the server is a PostgreSQL. */
        PATRONI
    }

    /**
     * Returns true if HAProxy's own check keeps the server out. A server that only Outrider holds down passes that
     * check.
     */
    public boolean isCheckedDown() {
        return state == State.DOWN && outcome.fails();
    }

    public boolean declines() {
        return state == State.DOWN && outcome == Outcome.DECLINED;
    }
}
