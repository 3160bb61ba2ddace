package org.bolabaden.outrider.core.config.running;

/** Thrown when a rollback is not possible. The message is one line for the operator. */
public final class RollbackException extends Exception {
    private static final long serialVersionUID = 1L;

    public RollbackException(String message) {
        super(message);
    }
}
