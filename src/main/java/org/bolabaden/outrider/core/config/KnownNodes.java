package org.bolabaden.outrider.core.config;

import java.net.InetAddress;
import java.util.Map;
import java.util.Set;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.support.names.HostName;

/**
 * What this node knows of the fleet's machines by itself, whatever the registry says of them.
 *
 * @param addresses the addresses of this node and of each peer that has ever answered; none for a peer of an earlier
 *     release
 * @param callers the address from which each node polls this one now
 * @param alive this node, and the peers that answer it or poll it now
 * @param removed the nodes that were taken out of the list
 */
public record KnownNodes(
        Map<NodeName, Set<String>> addresses,
        Map<NodeName, String> callers,
        Set<NodeName> alive,
        Set<NodeName> removed) {
    /** What a node knows before its first poll. */
    public static final KnownNodes NONE = new KnownNodes(Map.of(), Map.of(), Set.of(), Set.of());

    /** Returns true if this node has ever had a response from another one. */
    public boolean isFleet() {
        return addresses.size() > 1;
    }

    /** Returns true if the node has said that one of its interfaces has the address. */
    public boolean has(NodeName node, String address) {
        return addresses.getOrDefault(node, Set.of()).contains(plain(address));
    }

    /** Returns true if the node has the address, or polls this one from it. */
    public boolean isAt(NodeName node, String address) {
        return has(node, address) || plain(address).equals(callers.get(node));
    }

    /** Returns the one spelling of an address or host name in which they are compared. */
    public static String plain(String host) {
        return HostName.literal(host).map(InetAddress::getHostAddress).orElseGet(() -> NodeLookup.lower(host));
    }
}
