package org.bolabaden.outrider.ownership;

import java.time.Instant;
import java.util.Map;
import org.bolabaden.outrider.registry.NodeName;

/**
 * The dead and the renamed nodes among those that made claims.
 *
 * @param dead the nodes whose Outrider and proxy both do not answer, each with its last sign of life
 * @param renamed the new name of each node that is still heard under its former one
 */
public record NodeStates(Map<NodeName, Instant> dead, Map<NodeName, NodeName> renamed) {
    public static final NodeStates ALL_ALIVE = new NodeStates(Map.of(), Map.of());

    public NodeStates {
        dead = Map.copyOf(dead);
        renamed = Map.copyOf(renamed);
    }

    public boolean isDead(NodeName node) {
        return dead.containsKey(node);
    }

    /** What services.yaml calls that node now. */
    NodeName present(NodeName node) {
        return renamed.getOrDefault(node, node);
    }
}
