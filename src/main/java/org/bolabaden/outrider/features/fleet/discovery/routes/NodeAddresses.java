package org.bolabaden.outrider.features.fleet.discovery.routes;

import java.net.InetAddress;
import java.net.URI;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Node;
import org.bolabaden.outrider.core.config.PeerList;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.AddressRange;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostName;
import org.bolabaden.outrider.support.names.HostResolver;

/**
 * The IP addresses of the nodes, which their requests come from. Pure.
 *
 * @param peers the addresses of each other node; empty for one whose name has not been resolved
 * @param own this node's addresses
 */
public record NodeAddresses(Map<NodeName, List<InetAddress>> peers, List<InetAddress> own) {

    public NodeAddresses {
        peers = Collections.unmodifiableMap(new TreeMap<>(peers));
        own = List.copyOf(own);
    }

    /**
     * Takes the nodes' addresses from the configuration.
     *
     * @param resolved the addresses of the host names in it
     */
    public static NodeAddresses of(NodeSettings settings, Registry registry, Map<String, List<InetAddress>> resolved) {
        Map<NodeName, List<InetAddress>> peers = new TreeMap<>();
        PeerList.of(settings, registry)
                .forEach((node, url) -> peers.put(node, addresses(hosts(node, url, registry), resolved)));
        return new NodeAddresses(peers, addresses(Stream.of(ownHost(settings, registry)), resolved));
    }

    /** Returns the IP addresses or names that the configuration gives for a peer. */
    static Stream<String> hosts(NodeName node, URI url, Registry registry) {
        return Stream.concat(
                written(node, registry).stream(), Stream.of(Endpoint.of(url).host()));
    }

    /** Returns the IP address or name that the configuration gives for this node. */
    static String ownHost(NodeSettings settings, Registry registry) {
        NodeName self = registry.nameOf(settings.node());
        return written(self, registry).orElse(self.value());
    }

    private static Optional<String> written(NodeName node, Registry registry) {
        return Optional.ofNullable(registry.nodes().get(node)).flatMap(Node::address);
    }

    public static List<InetAddress> addresses(Stream<String> hosts, Map<String, List<InetAddress>> resolved) {
        return hosts.flatMap(host -> HostName.isAddress(host)
                        ? Stream.of(InetAddress.ofLiteral(host))
                        : resolved.getOrDefault(host, List.of()).stream())
                .distinct()
                .toList();
    }

    /** Returns true if the addresses of all other nodes are known to be in these ranges. */
    public boolean areAllIn(List<String> ranges) {
        return peers.values().stream()
                .allMatch(node -> !node.isEmpty() && node.stream().allMatch(one -> AddressRange.areWith(one, ranges)));
    }

    /** Returns true if this node's addresses are known to be in these ranges. */
    public boolean isOwnIn(List<String> ranges) {
        return !own.isEmpty() && own.stream().allMatch(one -> AddressRange.areWith(one, ranges));
    }

    /** Returns the other nodes' addresses as text. An address that this node has too is left out. */
    public List<String> ofPeers() {
        return texts(peers.values().stream().flatMap(List::stream).filter(one -> !own.contains(one)));
    }

    /** Returns the addresses of all nodes as text. */
    public List<String> ofAll() {
        return texts(Stream.concat(own.stream(), peers.values().stream().flatMap(List::stream)));
    }

    private static List<String> texts(Stream<InetAddress> addresses) {
        return addresses.map(HostResolver::text).distinct().sorted().toList();
    }
}
