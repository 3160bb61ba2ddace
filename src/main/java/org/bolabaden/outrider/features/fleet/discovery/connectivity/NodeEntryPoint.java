package org.bolabaden.outrider.features.fleet.discovery.connectivity;

import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.values.NodeName;

/** One of the two entry points for clients at one node. */
public record NodeEntryPoint(NodeName node, EntryPointScheme scheme) implements Comparable<NodeEntryPoint> {

    @Override
    public int compareTo(NodeEntryPoint other) {
        int byNode = node.compareTo(other.node);
        return byNode != 0 ? byNode : scheme.compareTo(other.scheme);
    }
}
