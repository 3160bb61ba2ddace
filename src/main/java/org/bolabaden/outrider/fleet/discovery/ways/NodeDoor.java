package org.bolabaden.outrider.fleet.discovery.ways;

import org.bolabaden.outrider.config.registry.EdgeScheme;
import org.bolabaden.outrider.config.registry.NodeName;

/** One of the two entry points for visitors at one node. */
public record NodeDoor(NodeName node, EdgeScheme scheme) implements Comparable<NodeDoor> {

    @Override
    public int compareTo(NodeDoor other) {
        int byNode = node.compareTo(other.node);
        return byNode != 0 ? byNode : scheme.compareTo(other.scheme);
    }
}
