package org.bolabaden.outrider.features.fleet.docker.services;

import java.util.Map;
import java.util.TreeMap;
import org.bolabaden.outrider.core.config.Node;
import org.bolabaden.outrider.core.config.values.NodeName;

/**
 * Recognises by its address a node that was renamed in services.yaml, so that its containers stay known until it
 * reports them under its new name. Pure.
 */
public final class NodeRenameMigrator {
    private NodeRenameMigrator() {}

    /**
     * Returns a copy of the map with each renamed node's entry moved to its new name. The entry of a node that had an
     * address and was removed from services.yaml is dropped.
     */
    public static <T> Map<NodeName, T> carry(
            Map<NodeName, T> byNode, Map<NodeName, Node> before, Map<NodeName, Node> after) {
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
