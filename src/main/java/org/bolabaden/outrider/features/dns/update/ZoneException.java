package org.bolabaden.outrider.features.dns.update;

import java.time.Duration;
import java.util.Optional;

/** A call to a DNS provider failed. The message is one line for the operator, without secrets. */
public final class ZoneException extends Exception {
    private static final long serialVersionUID = 1L;

    private final Kind kind;
    private final transient Optional<Duration> retryAfter;

    private enum Kind {
        FAILED,
        CONFLICT,
        FOREIGN
    }

    private ZoneException(String message, Kind kind, Optional<Duration> retryAfter) {
        super(message);
        this.kind = kind;
        this.retryAfter = retryAfter;
    }

    static ZoneException because(String message) {
        return new ZoneException(message, Kind.FAILED, Optional.empty());
    }

    /** Returns the failure for a zone that has changed since it was read, and must be read again. */
    static ZoneException conflict(String message) {
        return new ZoneException(message, Kind.CONFLICT, Optional.empty());
    }

    /** Returns a failure after which the provider may have asked for a pause. */
    static ZoneException limited(String message, Optional<Duration> retryAfter) {
        return new ZoneException(message, Kind.FAILED, retryAfter);
    }

    /** Returns the failure for a name whose zone the provider does not have. */
    static ZoneException foreign(String message) {
        return new ZoneException(message, Kind.FOREIGN, Optional.empty());
    }

    /** Returns true if the provider does not have the name's zone. */
    public boolean isForeign() {
        return kind == Kind.FOREIGN;
    }

    boolean isConflict() {
        return kind == Kind.CONFLICT;
    }

    Optional<Duration> retryAfter() {
        return retryAfter;
    }
}
