package org.bolabaden.outrider.discovery;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.bolabaden.outrider.registry.Copies;
import org.bolabaden.outrider.registry.NodeName;
import org.bolabaden.outrider.registry.ServiceName;

/**
 * A route as all nodes serve it: the same one, whoever offers it.
 *
 * @param name of the service that it becomes
 * @param owners the nodes that have it, each with its word; where none has it, those that had it last. With one copy at
 *     a time they are in the order of their turns
 * @param apart nodes that have another application under the same name, each with its word
 * @param listed the nodes that services.yaml gives the host to; empty: it does not say
 * @param copies what the owners' labels say of the host
 */
record SharedRoute(
        ServiceName name,
        Map<NodeName, OfferedRoute> owners,
        Map<NodeName, OfferedRoute> apart,
        List<NodeName> listed,
        Copies copies) {
    /** What the first one says: all that counts is the same of each. */
    OfferedRoute route() {
        return owners.values().iterator().next();
    }

    /** When the first of them had it. */
    Instant since() {
        return owners.values().stream()
                .map(OfferedRoute::since)
                .min(Instant::compareTo)
                .orElse(Instant.EPOCH);
    }

    List<NodeName> nodes() {
        return List.copyOf(owners.keySet());
    }

    /** Those with another application of which nobody has said that it is meant so. */
    List<NodeName> contesting() {
        return listed.isEmpty() ? List.copyOf(apart.keySet()) : List.of();
    }

    /** Whether that node has the route, as an owner or apart. */
    boolean isClaimedBy(NodeName node) {
        return owners.containsKey(node) || apart.containsKey(node);
    }

    /** Whether that node has a container for the route, and services.yaml gives the host to other nodes. */
    boolean displaces(NodeName node) {
        return apart.containsKey(node) && !listed.isEmpty() && !listed.contains(node);
    }

    /** The same with a displaced node among its owners: that node's routers can stand above its label, as for a sick twin. */
    SharedRoute asTwin(NodeName node) {
        if (!displaces(node)) {
            return this;
        }
        Map<NodeName, OfferedRoute> all = new LinkedHashMap<>(owners);
        Map<NodeName, OfferedRoute> others = new TreeMap<>(apart);
        all.put(node, others.remove(node));
        return new SharedRoute(name, all, others, listed, copies);
    }

    boolean isGone() {
        return owners.values().stream().allMatch(route -> route.gone().isPresent());
    }
}
