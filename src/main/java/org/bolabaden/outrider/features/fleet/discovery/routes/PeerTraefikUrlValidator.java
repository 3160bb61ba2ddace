package org.bolabaden.outrider.features.fleet.discovery.routes;

import java.net.InetAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.PeerList;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostName;

/**
 * Checks where a peer says that its Traefik is. This node's Traefik would send clients there, so an edge on the
 * loopback or on a third machine would open that to them. An edge counts only if it is at an address or a name that
 * this node's own configuration gives the peer, or if both resolve to the same addresses. Pure.
 *
 * @param resolved the addresses of host names
 */
public record PeerTraefikUrlValidator(
        NodeSettings settings, Registry registry, Map<String, List<InetAddress>> resolved) {

    /**
     * Returns the host names to resolve before the nodes' reported edges can be compared with their configured
     * addresses.
     */
    public static Set<String> names(NodeSettings settings, Registry registry, Map<NodeName, NodeRoutes> routesByNode) {
        PeerTraefikUrlValidator unresolved = new PeerTraefikUrlValidator(settings, registry, Map.of());
        Set<String> names = new TreeSet<>(Set.of(NodeAddresses.ownHost(settings, registry)));
        PeerList.of(settings, registry)
                .forEach((node, url) -> NodeAddresses.hosts(node, url, registry).forEach(names::add));
        routesByNode.forEach((node, nodeRoutes) -> {
            edges(nodeRoutes).map(url -> Endpoint.of(url).host()).forEach(names::add);
            unresolved.foreign(node, nodeRoutes).ifPresent(any -> names.add(node.value()));
        });
        names.removeIf(HostName::isAddress);
        return names;
    }

    /** Returns the routes, without those of peers whose edge is not at their own address. */
    public Map<NodeName, NodeRoutes> accepted(Map<NodeName, NodeRoutes> routesByNode) {
        NodeName self = registry.nameOf(settings.node());
        Map<NodeName, NodeRoutes> accepted = new TreeMap<>(routesByNode);
        accepted.entrySet()
                .removeIf(one -> !one.getKey().equals(self)
                        && foreign(one.getKey(), one.getValue()).isPresent());
        return accepted;
    }

    /**
     * Returns one message for each node, including this one, that reports its Traefik at an address which is not that
     * node's own.
     */
    public List<String> refusals(Map<NodeName, NodeRoutes> routesByNode) {
        return routesByNode.entrySet().stream()
                .flatMap(one -> foreign(one.getKey(), one.getValue()).map(url -> refusal(one.getKey(), url)).stream())
                .toList();
    }

    private String refusal(NodeName node, URI url) {
        return "no other node serves the containers of " + node + ": its Traefik URL " + url
                + " is not at its address ("
                + String.join(", ", hosts(node)) + "); correct discovery.edge in the watcher.yaml of " + node
                + ", or its address under nodes: in services.yaml";
    }

    private Optional<URI> foreign(NodeName node, NodeRoutes nodeRoutes) {
        return edges(nodeRoutes)
                .filter(url -> !isOf(node, Endpoint.of(url).host()))
                .findFirst();
    }

    private boolean isOf(NodeName node, String host) {
        List<String> own = hosts(node);
        List<InetAddress> there = NodeAddresses.addresses(Stream.of(host), resolved);
        return own.stream().anyMatch(host::equalsIgnoreCase)
                || (!there.isEmpty()
                        && NodeAddresses.addresses(own.stream(), resolved).containsAll(there));
    }

    private List<String> hosts(NodeName node) {
        Stream<String> addresses = Optional.ofNullable(
                        PeerList.of(settings, registry).get(node))
                .map(url -> NodeAddresses.hosts(node, url, registry))
                .orElseGet(() -> Stream.of(NodeAddresses.ownHost(settings, registry)));
        return Stream.concat(addresses, Stream.of(node.value())).distinct().toList();
    }

    private static Stream<URI> edges(NodeRoutes nodeRoutes) {
        return Stream.concat(Stream.of(nodeRoutes.edge()), nodeRoutes.plainEdge().stream());
    }
}
