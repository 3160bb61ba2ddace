package org.bolabaden.outrider.features.fleet.discovery.connectivity;

import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.bolabaden.outrider.core.config.values.NodeName;

/**
 * A node's report of its links to the other nodes' edges. Immutable.
 *
 * @param unreached the nodes whose edge takes no connection from it
 * @param detours the nodes that it reaches by way of a third one, each with that third node
 */
public record NodeLinkReport(Set<NodeName> unreached, Map<NodeName, NodeName> detours) {

    /** The links of a node that reaches all others directly. */
    public static final NodeLinkReport WHOLE = new NodeLinkReport(Set.of(), Map.of());

    public NodeLinkReport {
        unreached = Collections.unmodifiableSet(new TreeSet<>(unreached));
        detours = Collections.unmodifiableMap(new TreeMap<>(detours));
    }

    /**
     * Returns true if the reporting node has a direct link to {@code node}. Only then may others take a detour through
     * it, so no detour has more than one node in between.
     */
    public boolean reachesDirectly(NodeName node) {
        return !unreached.contains(node) && !detours.containsKey(node);
    }
}
