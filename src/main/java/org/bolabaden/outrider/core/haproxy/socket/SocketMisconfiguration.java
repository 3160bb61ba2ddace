package org.bolabaden.outrider.core.haproxy.socket;

import java.io.IOException;
import java.util.Optional;

/**
 * An error in the set-up of HAProxy or of its socket. It keeps Outrider from managing HAProxy, and does not tell
 * whether HAProxy serves.
 *
 * @param why what was found
 * @param remedy the remedy, with the line to write
 */
public record SocketMisconfiguration(Type type, String why, String remedy) {
    public enum Type {
        MISSING,
        CLOSED,
        OF_MASTER,
        BELOW_ADMIN,
        UNREADABLE,
        TOO_LARGE
    }

    /** Returns the error that has made a connection fail, if one was found. */
    public static Optional<SocketMisconfiguration> of(IOException failure) {
        return failure instanceof Found found ? Optional.of(found.fault()) : Optional.empty();
    }

    /** Thrown when a connection fails because of such an error. Its message has the remedy. */
    static final class Found extends IOException {
        private static final long serialVersionUID = 1L;

        private final transient SocketMisconfiguration fault;

        Found(String socket, SocketMisconfiguration fault, IOException cause) {
            super(socket + ": " + fault.why() + ". " + fault.remedy(), cause);
            this.fault = fault;
        }

        SocketMisconfiguration fault() {
            return fault;
        }
    }
}
