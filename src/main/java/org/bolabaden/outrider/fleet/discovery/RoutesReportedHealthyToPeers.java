package org.bolabaden.outrider.fleet.discovery;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.fleet.discovery.routes.NodeRoute;

/**
 * The routes that this node reports to its peers as healthy: their containers are healthy, and its Traefik leads to
 * them. A peer checks a route by its host name only if the owner does not report it. Safe for use by several threads,
 * and never blocks.
 */
public final class RoutesReportedHealthyToPeers {
    private final Runnable changed;
    private Set<String> healthy = Set.of();
    private Set<String> misrouted = Set.of();
    private Set<String> updates = Set.of();
    private Set<String> full = Set.of();
    private volatile Set<String> routes = Set.of();

    /**
     * Starts with no route reported as healthy.
     *
     * @param changed is run when the set of routes changes, to notify the peers
     */
    public RoutesReportedHealthyToPeers(Runnable changed) {
        this.changed = changed;
    }

    /** Returns the keys of the routes that this node reports to its peers as healthy. */
    public Set<String> routes() {
        return routes;
    }

    /**
     * Sets the keys of the routes whose containers are healthy, and the keys that are followed by a copy's condition.
     */
    public void healthy(Set<String> keys) {
        synchronized (this) {
            healthy = keys;
            combine();
        }
        changed.run();
    }

    /** Sets the hosts whose requests this node's Traefik gives to another router than their container's. */
    public void misrouted(Set<String> hosts) {
        synchronized (this) {
            if (hosts.equals(misrouted)) {
                return;
            }
            misrouted = hosts;
            combine();
        }
        changed.run();
    }

    /** Sets the entries for the containers that are being replaced, and returns true if they have changed. */
    public boolean updates(Set<String> entries) {
        synchronized (this) {
            if (entries.equals(updates)) {
                return false;
            }
            updates = entries;
            combine();
        }
        changed.run();
        return true;
    }

    /** Sets the entries for the copies that have no room for another node's clients. */
    public void full(Set<String> entries) {
        synchronized (this) {
            if (entries.equals(full)) {
                return;
            }
            full = entries;
            combine();
        }
        changed.run();
    }

    private void combine() {
        routes = Stream.of(healthy, updates, full)
                .flatMap(Set::stream)
                .filter(key -> !misrouted.contains(NodeRoute.hostOf(key)))
                .collect(Collectors.toUnmodifiableSet());
    }
}
