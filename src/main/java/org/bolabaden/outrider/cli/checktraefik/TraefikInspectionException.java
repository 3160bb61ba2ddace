package org.bolabaden.outrider.cli.checktraefik;

import java.io.IOException;

/** Thrown where Outrider cannot tell what a Traefik needs. The message is one line with the cause and the remedy. */
final class TraefikInspectionException extends IOException {
    private static final long serialVersionUID = 1L;

    TraefikInspectionException(String message) {
        super(message);
    }
}
