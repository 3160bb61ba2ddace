package org.bolabaden.outrider.docker;

import java.util.Map;
import java.util.TreeMap;
import org.bolabaden.outrider.registry.Node;
import org.bolabaden.outrider.registry.NodeName;

/** Recognises a renamed node by its address, so that its containers stay known until it is heard under its new name. Pure. */
final class RenamedNodes {
    private RenamedNodes() {}

    /** What the nodes said, under the names that they have after a change of services.yaml. */
    static <T> Map<NodeName, T> carry(Map<NodeName, T> said, Map<NodeName, Node> before, Map<NodeName, Node> after) {
        Map<NodeName, T> carried = new TreeMap<>(said);
        said.forEach((former, word) -> {
            Node was = before.get(former);
            if (was != null && was.address().isPresent() && !after.containsKey(former)) {
                after.values().stream()
                        .filter(node -> !before.containsKey(node.name())
                                && node.address().equals(was.address()))
                        .findFirst()
                        .ifPresent(node -> carried.put(node.name(), word));
                carried.remove(former);
            }
        });
        return carried;
    }
}
