package org.bolabaden.outrider.oracle.exposure;

/** The files that a fleet's nodes run. Only the installer's nodes have Docker; on the others a file has the labels. */
enum Wiring {
    INSTALLER,
    /** Written by hand, with discovery and the PROXY hop. */
    PROXY,
    /** Written by hand, with discovery and without HAProxy. */
    HEADERS,
    /** Written by hand without discovery, so the nodes share only what services.yaml lists. */
    LISTS,
    /** As {@link #LISTS}, and without {@code traefik.api}. */
    NO_API;

    boolean hasHaproxy() {
        return this == INSTALLER || this == PROXY;
    }

    boolean discovers() {
        return this != LISTS && this != NO_API;
    }
}
