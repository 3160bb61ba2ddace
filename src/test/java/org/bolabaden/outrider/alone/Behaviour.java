package org.bolabaden.outrider.alone;

/** How a server treats health checks and clients. */
enum Behaviour {
    HEALTHY,
    /** Pages take fifteen times as long. */
    SLOW,
    /** The health check gets 503, and pages work. */
    FAILS_CHECKS,
    /** Pages get 500, and the health check passes. */
    FAILS_PAGES,
    /** The port is open, and everything gets 503. */
    STARTING,
    /** The port is open, and nothing gets a response. */
    FROZEN,
    DEAD;

    boolean failsClients() {
        return this != HEALTHY && this != SLOW && this != FAILS_CHECKS;
    }
}
