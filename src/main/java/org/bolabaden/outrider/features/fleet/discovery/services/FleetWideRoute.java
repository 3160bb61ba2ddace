package org.bolabaden.outrider.features.fleet.discovery.services;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;

/**
 * A route as all nodes serve it, merged from the equal routes of its owners.
 *
 * @param name the name of the service that it becomes
 * @param owners the nodes that have the route, each with its own route; if none has it, those that had it last. With
 *     {@code one-at-a-time} they are in failover order
 * @param apart the nodes that have another application under the same name, each with its own route
 * @param listed the nodes that services.yaml gives the host to, or the owners if another node has a copy that it must close;
 *     else empty
 * @param copyPolicy the owners' {@code X-Outrider-Copies} setting for the host
 */
public record FleetWideRoute(
        ServiceName name,
        Map<NodeName, NodeRoute> owners,
        Map<NodeName, NodeRoute> apart,
        List<NodeName> listed,
        CopyPolicy copyPolicy) {
    /** Returns the first owner's route. All owners agree in everything that matters. */
    public NodeRoute route() {
        return owners.values().iterator().next();
    }

    /** Returns when the first of the owners got the route. */
    Instant since() {
        return owners.values().stream()
                .map(NodeRoute::since)
                .min(Instant::compareTo)
                .orElse(Instant.EPOCH);
    }

    public List<NodeName> nodes() {
        return List.copyOf(owners.keySet());
    }

    /**
     * Returns the nodes that have another application under this name, unless services.yaml says which nodes own it.
     */
    List<NodeName> contesting() {
        return listed.isEmpty() ? List.copyOf(apart.keySet()) : List.of();
    }

    /** Returns true if that node has a container with this route's rule, whether or not it was accepted as an owner. */
    boolean isClaimedBy(NodeName node) {
        return owners.containsKey(node) || apart.containsKey(node);
    }

    /** Whether that node has a container for the route, and services.yaml gives the host to other nodes. */
    boolean displaces(NodeName node) {
        return apart.containsKey(node) && !listed.isEmpty() && !listed.contains(node);
    }

    /**
     * Adds the node to the route's owners if it has a container for the route but services.yaml gives the host to other
     * nodes. Outrider's routers can then override that container's label, as they do for an unhealthy copy.
     */
    public FleetWideRoute asCopy(NodeName node) {
        if (!displaces(node)) {
            return this;
        }
        Map<NodeName, NodeRoute> all = new LinkedHashMap<>(owners);
        Map<NodeName, NodeRoute> others = new TreeMap<>(apart);
        all.put(node, others.remove(node));
        return new FleetWideRoute(name, all, others, listed, copyPolicy);
    }

    public boolean isGone() {
        for (NodeRoute route : owners.values()) {
            if (route.gone().isEmpty()) {
                return false;
            }
        }
        return true;
    }
}
