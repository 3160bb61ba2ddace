package org.bolabaden.outrider.features.outputs.haproxy.reload;

import java.io.Serial;

/** Thrown when a reload fails, so that HAProxy keeps, or may keep, its old configuration. */
final class ReloadFailedException extends Exception {
    @Serial
    private static final long serialVersionUID = 1L;

    ReloadFailedException(String reason) {
        super(reason);
    }

    String reason() {
        return String.valueOf(getMessage());
    }
}
