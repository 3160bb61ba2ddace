package org.bolabaden.outrider.traefik.model;

/** Thrown for a text that cannot be read as a rule. The message says why. */
public final class RuleException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    RuleException(String message) {
        super(message);
    }
}
