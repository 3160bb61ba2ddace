package org.bolabaden.outrider.features.fleet.reports;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.Node;
import org.bolabaden.outrider.core.config.PeerList;
import org.bolabaden.outrider.core.config.values.NodeName;

/**
 * The nodes of the fleet, as the user's files name them.
 *
 * @param peers all nodes but this one
 * @param nodes the entries of services.yaml
 */
public record ConfiguredNodes(NodeName self, Set<NodeName> peers, Map<NodeName, Node> nodes) {

    /** Returns the address of each node that has one. */
    public Map<NodeName, String> addresses() {
        Map<NodeName, String> addresses = new HashMap<>();
        nodes.forEach((name, node) -> node.address().ifPresent(address -> addresses.put(name, address)));
        return addresses;
    }

    /** Returns the fleet as a removed node has to see it. */
    public ConfiguredNodes alone() {
        return new ConfiguredNodes(self, Set.of(), nodes);
    }

    /**
     * A rename takes two edits. Between them, services.yaml has this node's address under another name than
     * watcher.yaml.
     */
    public static ConfiguredNodes of(Configuration configured) {
        NodeName self = configured.registry().nameOf(configured.settings().node());
        Set<NodeName> peers = new LinkedHashSet<>(
                PeerList.of(configured.settings(), configured.registry()).keySet());
        Map<NodeName, Node> nodes = new LinkedHashMap<>(configured.registry().nodes());
        Optional<String> own = Optional.of(configured.settings().api().listen().host());
        List<Node> here = nodes.values().stream()
                .filter(node -> node.address().equals(own))
                .toList();
        if (!nodes.containsKey(self) && here.size() == 1) {
            peers.remove(here.getFirst().name());
            nodes.remove(here.getFirst().name());
            nodes.put(self, here.getFirst());
        }
        return new ConfiguredNodes(self, peers, nodes);
    }
}
