package org.bolabaden.outrider.acceptance;

/** Where clients come in: the Traefik of a node. */
public interface ClientEdge {
    String address();

    /** When it was started last, in milliseconds since the epoch. */
    long traefikSince();
}
