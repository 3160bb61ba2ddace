package org.bolabaden.outrider.core.config.checks;

/**
 * A value is well-formed, but beyond a limit. The message has the fault and the remedy, and never the value, which may
 * be a secret.
 */
public final class ConfigValueOverLimitException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    ConfigValueOverLimitException(String message) {
        super(message);
    }
}
