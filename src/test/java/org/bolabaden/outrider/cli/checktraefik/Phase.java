package org.bolabaden.outrider.cli.checktraefik;

/** What Outrider does while the clients ask. */
enum Phase {
    /** It was never there. */
    BEFORE,
    STARTED,
    /** It was stopped in order. */
    STOPPED,
    STARTED_AGAIN,
    /** It was ended by kill -9. */
    KILLED
}
