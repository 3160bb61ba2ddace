package org.bolabaden.outrider.features.distribution.git;

/**
 * Thrown when a commit cannot be fetched or used. The message is one line with place, fault and remedy, and has no
 * secret.
 */
public final class FetchException extends Exception {
    private static final long serialVersionUID = 1L;

    private final String reason;
    private final String fault;
    private final boolean refused;

    private FetchException(String message, String fault, boolean refused) {
        super(message);
        this.reason = message;
        this.fault = fault;
        this.refused = refused;
    }

    /** Returns the exception for a failure that another attempt may overcome. */
    static FetchException failed(String message) {
        return failed(message, message);
    }

    /** Returns the exception for a failure whose message may differ between attempts; see {@link #fault}. */
    static FetchException failed(String message, String fault) {
        return new FetchException(message, fault, false);
    }

    /** Returns the exception for a commit that was fetched but may not be used. */
    static FetchException refused(String message) {
        return new FetchException(message, message, true);
    }

    /** Returns the exception's message, which is never null. */
    public String reason() {
        return reason;
    }

    /** Returns a text that is the same for all attempts that fail for the same cause. It is not meant to be shown. */
    String fault() {
        return fault;
    }

    /** Returns whether the commit itself is at fault, and not the fetch. */
    boolean isRefusal() {
        return refused;
    }
}
