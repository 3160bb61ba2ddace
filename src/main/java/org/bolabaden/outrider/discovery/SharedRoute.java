package org.bolabaden.outrider.discovery;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.registry.NodeName;
import org.bolabaden.outrider.registry.ServiceName;

/**
 * A route as all nodes serve it: the same one, whoever offers it.
 *
 * @param name of the service that it becomes
 * @param owners the nodes that have it, each with its word; where none has it, those that had it last
 * @param apart nodes that have another application under the same name, each with its word
 * @param settled whether services.yaml says who are the owners
 */
record SharedRoute(
        ServiceName name, Map<NodeName, OfferedRoute> owners, Map<NodeName, OfferedRoute> apart, boolean settled) {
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
        return settled ? List.of() : List.copyOf(apart.keySet());
    }

    /** Whether that node has the route, as an owner or apart. */
    boolean isClaimedBy(NodeName node) {
        return owners.containsKey(node) || apart.containsKey(node);
    }

    boolean isGone() {
        return owners.values().stream().allMatch(route -> route.gone().isPresent());
    }
}
