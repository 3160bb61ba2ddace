package org.bolabaden.outrider.discovery;

import java.util.Set;
import java.util.stream.Collectors;

/**
 * The routes that this node vouches for: their containers are healthy, and its Traefik leads to them. Safe for use by
 * several threads.
 */
final class Vouching {
    private Set<String> well = Set.of();
    private Set<String> misrouted = Set.of();
    private volatile Set<String> routes = Set.of();

    /** The keys of those routes. */
    Set<String> routes() {
        return routes;
    }

    /** The containers of the routes with these keys are well. */
    synchronized void found(Set<String> keys) {
        well = keys;
        combine();
    }

    /** Traefik does not lead to the containers of these hosts. Returns true if that is news. */
    synchronized boolean misrouted(Set<String> hosts) {
        if (hosts.equals(misrouted)) {
            return false;
        }
        misrouted = hosts;
        combine();
        return true;
    }

    private void combine() {
        routes = well.stream()
                .filter(key -> !misrouted.contains(OfferedRoute.hostOf(key)))
                .collect(Collectors.toUnmodifiableSet());
    }
}
