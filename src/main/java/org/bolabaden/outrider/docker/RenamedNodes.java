package org.bolabaden.outrider.docker;

import java.util.Map;
import java.util.TreeMap;
import org.bolabaden.outrider.registry.Node;
import org.bolabaden.outrider.registry.NodeName;

/** Recognises a renamed node by its address, so that its containers stay known until it is heard under its new name. Pure. */
final class RenamedNodes {
    private RenamedNodes() {}

    /** Returns the nodes' values under the names that the nodes have after a change of services.yaml. */
    static <T> Map<NodeName, T> carry(Map<NodeName, T> byNode, Map<NodeName, Node> before, Map<NodeName, Node> after) {
        Map<NodeName, T> carried = new TreeMap<>(byNode);
        byNode.forEach((former, value) -> {
            Node was = before.get(former);
            if (was != null && was.address().isPresent() && !after.containsKey(former)) {
                after.values().stream()
                        .filter(node -> !before.containsKey(node.name())
                                && node.address().equals(was.address()))
                        .findFirst()
                        .ifPresent(node -> carried.put(node.name(), value));
                carried.remove(former);
            }
        });
        return carried;
    }
}
