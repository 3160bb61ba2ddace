package org.bolabaden.outrider.features.fleet.discovery;

import java.util.Set;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.features.fleet.discovery.routes.RouteHealthReport;
import org.bolabaden.outrider.features.fleet.docker.ContainerConditions;

/**
 * The routes that this node reports to its peers as healthy: their containers are healthy, and its Traefik leads to
 * them. A peer checks a route by its host name only if the owner does not report it. Safe for use by several threads,
 * and never blocks.
 */
public final class RoutesReportedHealthyToPeers {
    private final Runnable changed;
    private RouteHealthReport checked = RouteHealthReport.NONE;
    private Set<String> misrouted = Set.of();
    private ContainerConditions containers = ContainerConditions.NONE;
    private Set<ServiceName> full = Set.of();
    private volatile RouteHealthReport routes = RouteHealthReport.NONE;

    /**
     * Starts with no route reported as healthy.
     *
     * @param changed is run when the set of routes changes, to notify the peers
     */
    public RoutesReportedHealthyToPeers(Runnable changed) {
        this.changed = changed;
    }

    /** Returns what this node reports to its peers. */
    public RouteHealthReport routes() {
        return routes;
    }

    /** Sets what the health checks have found of the routes. */
    public void checked(RouteHealthReport found) {
        synchronized (this) {
            checked = found;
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

    /** Sets the containers that are being replaced or are stuck, and returns true if they have changed. */
    public boolean containers(ContainerConditions conditions) {
        synchronized (this) {
            if (conditions.equals(containers)) {
                return false;
            }
            containers = conditions;
            combine();
        }
        changed.run();
        return true;
    }

    /** Sets the services whose copies have no room for another node's clients. */
    public void full(Set<ServiceName> services) {
        synchronized (this) {
            if (services.equals(full)) {
                return;
            }
            full = services;
            combine();
        }
        changed.run();
    }

    private void combine() {
        routes = checked.withoutRoutesFor(misrouted).with(full, containers);
    }
}
