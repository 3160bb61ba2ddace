package org.bolabaden.outrider.features.fleet.ownership;

import java.time.Instant;
import java.util.Map;
import org.bolabaden.outrider.core.config.values.NodeName;

/**
 * The dead and the renamed nodes among those that made claims.
 *
 * @param dead the nodes whose Outrider and proxy both do not answer, each with its last sign of life
 * @param renamed the new name of each node whose reports still carry its former name
 */
public record AbsentNodes(Map<NodeName, Instant> dead, Map<NodeName, NodeName> renamed) {
    public static final AbsentNodes ALL_ALIVE = new AbsentNodes(Map.of(), Map.of());

    public AbsentNodes {
        dead = Map.copyOf(dead);
        renamed = Map.copyOf(renamed);
    }

    public boolean isDead(NodeName node) {
        return dead.containsKey(node);
    }

    /** Returns the node's present name in services.yaml, which differs from the given one if the node was renamed. */
    public NodeName present(NodeName node) {
        return renamed.getOrDefault(node, node);
    }
}
