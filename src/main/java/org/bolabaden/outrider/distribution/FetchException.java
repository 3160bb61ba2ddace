package org.bolabaden.outrider.distribution;

/**
 * Thrown when a commit cannot be fetched or used. The message is one line with place, fault and remedy, and has no
 * secret.
 */
public final class FetchException extends Exception {
    private static final long serialVersionUID = 1L;

    private final String reason;
    private final boolean refused;

    private FetchException(String message, boolean refused) {
        super(message);
        this.reason = message;
        this.refused = refused;
    }

    /** Returns the exception for a failure that another attempt may overcome. */
    static FetchException failed(String message) {
        return new FetchException(message, false);
    }

    /** Returns the exception for a commit that was fetched but may not be used. */
    static FetchException refused(String message) {
        return new FetchException(message, true);
    }

    /** Returns the exception's message, which is never null. */
    public String reason() {
        return reason;
    }

    /** Returns whether the commit itself is at fault, and not the fetch. */
    boolean isRefusal() {
        return refused;
    }
}
