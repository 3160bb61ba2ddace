package org.bolabaden.outrider.oracle.exposure;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A site's container on one node.
 *
 * @param middlewares those of its router for the whole host
 * @param atAdmin those of a second router for {@link #ADMIN}; empty if it has no such router
 */
record Copy(int node, List<Middleware> middlewares, List<Middleware> atAdmin, Set<Trait> traits) {
    static final String ADMIN = "/admin";

    enum Trait {
        /** services.yaml names its published port as a backend. */
        LISTED,
        /** It has no labels. */
        UNLABELLED,
        /** It has the label that publishes a private node's site. */
        PUBLISHED,
        /** It starts when the fleet serves the others, so it is the younger copy. */
        LATE,
        /** Its router has another name than those of the other copies. */
        RENAMED,
        /** Its router names a chain, which has the middlewares. */
        CHAINED,
        /** Its middlewares are defined in Traefik's directory. */
        FROM_FILE,
        /** Its router has priority 1. */
        LOW_PRIORITY
    }

    boolean is(Trait trait) {
        return traits.contains(trait);
    }

    /** Of two applications with one host name, the older one gets all clients. */
    boolean isOneApplicationWith(Copy other) {
        return equals(other) || !(is(Trait.RENAMED) || other.is(Trait.RENAMED));
    }

    boolean hasRouterFor(String path) {
        return path.equals(ADMIN) && !atAdmin.isEmpty();
    }

    Set<Middleware> accessControlAt(String path) {
        List<Middleware> all = hasRouterFor(path) ? atAdmin : middlewares;
        return all.stream().filter(Middleware::controlsAccess).collect(Collectors.toSet());
    }

    /** Whether it has all of the other's access control for that path. */
    boolean covers(Copy other, String path) {
        return other.accessControlAt(path).stream()
                .allMatch(theirs -> accessControlAt(path).stream().anyMatch(own -> own.covers(theirs)));
    }

    @Override
    public String toString() {
        return "node %d: %s%s %s"
                .formatted(node, middlewares, atAdmin.isEmpty() ? "" : ", at " + ADMIN + " " + atAdmin, traits);
    }
}
