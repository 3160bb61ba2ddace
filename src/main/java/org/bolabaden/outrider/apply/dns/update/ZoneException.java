package org.bolabaden.outrider.apply.dns.update;

import java.time.Duration;
import java.util.Optional;

/** A call to a DNS provider failed. The message is one line for the operator, without secrets. */
public final class ZoneException extends Exception {
    private static final long serialVersionUID = 1L;

    private final boolean conflict;
    private final transient Optional<Duration> retryAfter;

    private ZoneException(String message, boolean conflict, Optional<Duration> retryAfter) {
        super(message);
        this.conflict = conflict;
        this.retryAfter = retryAfter;
    }

    static ZoneException because(String message) {
        return new ZoneException(message, false, Optional.empty());
    }

    /** Returns the failure for a zone that has changed since it was read, and must be read again. */
    static ZoneException conflict(String message) {
        return new ZoneException(message, true, Optional.empty());
    }

    /** Returns a failure after which the provider may have asked for a pause. */
    static ZoneException limited(String message, Optional<Duration> retryAfter) {
        return new ZoneException(message, false, retryAfter);
    }

    boolean isConflict() {
        return conflict;
    }

    Optional<Duration> retryAfter() {
        return retryAfter;
    }
}
