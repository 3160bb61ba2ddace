package org.bolabaden.outrider.features.fleet.discovery.services;

/** The numbers that a router's priority can be. They skip 0, which Traefik takes for "the length of the rule". */
public final class RouterPriorityArithmetic {
    /** The priority of Outrider's router for hosts that no node serves, and of most users' catch-alls. */
    static final int CATCH_ALL = 1;

    /** The priority of Outrider's routers for the host patterns of services.yaml. */
    public static final int PATTERNS = 2;

    private RouterPriorityArithmetic() {}

    static int above(int priority) {
        return priority == -1 ? 1 : priority + 1;
    }

    static int below(int priority) {
        return priority == 1 ? -1 : priority - 1;
    }
}
