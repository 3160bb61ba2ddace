package org.bolabaden.outrider.support.redis;

import java.util.Locale;
import java.util.Optional;

/** The failures of a request that a password or a right would mend. The server itself may be healthy. */
public enum AccessDenial {
    NO_PASSWORD,
    WRONG_PASSWORD,
    UNREADABLE_PASSWORD,
    /** The user's ACL forbids the command, or the command is renamed. */
    MISSING_RIGHT;

    /** Returns the denial that a description from {@link ConnectionError#why} tells of, if any. */
    public static Optional<AccessDenial> of(String why) {
        if (ConnectionError.isRefusedLogin(why)) {
            return Optional.of(WRONG_PASSWORD);
        }
        if (why.startsWith(ConnectionError.UNREADABLE_PASSWORD)) {
            return Optional.of(UNREADABLE_PASSWORD);
        }
        if (why.startsWith(ConnectionError.REFUSED + "NOAUTH")) {
            return Optional.of(NO_PASSWORD);
        }
        return why.startsWith(ConnectionError.REFUSED + "NOPERM")
                        || why.toLowerCase(Locale.ROOT).startsWith(ConnectionError.REFUSED + "err unknown command")
                ? Optional.of(MISSING_RIGHT)
                : Optional.empty();
    }
}
