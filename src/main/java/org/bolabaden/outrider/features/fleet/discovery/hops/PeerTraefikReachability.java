package org.bolabaden.outrider.features.fleet.discovery.hops;

import java.net.InetAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.HopProbeResult;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.HopProbeSnapshot;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.NodeEntryPoint;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeAddresses;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostResolver;

/**
 * How this node reaches another one at one moment: that node's name, its edge, and the results of the test connections
 * to it. Immutable and pure.
 *
 * @param addresses the addresses of its edge
 * @param through the entry points that this node reaches through its HAProxy
 */
public record PeerTraefikReachability(
        NodeName node,
        NodeRoutes routes,
        List<InetAddress> addresses,
        Map<NodeEntryPoint, HopProbeResult> results,
        Set<NodeEntryPoint> through) {
    /**
     * Records how a node is reached now: the addresses of its Traefik, and the results of the connection tests to these
     * addresses.
     */
    static PeerTraefikReachability of(NodeName node, NodeRoutes routes, HopProbeSnapshot hops) {
        List<InetAddress> addresses = NodeAddresses.addresses(Stream.of(host(routes)), hops.resolved());
        Set<String> texts = addresses.stream().map(HostResolver::text).collect(Collectors.toSet());
        Map<NodeEntryPoint, HopProbeResult> results = new TreeMap<>(hops.results());
        results.entrySet()
                .removeIf(result -> !result.getKey().node().equals(node)
                        || !texts.contains(result.getValue().address().host()));
        Set<NodeEntryPoint> through = new HashSet<>(hops.through());
        through.retainAll(results.keySet());
        return new PeerTraefikReachability(node, routes, addresses, results, through);
    }

    private static String host(NodeRoutes routes) {
        return Endpoint.of(routes.edge()).host();
    }

    boolean leadsToTheSamePlaceAs(PeerTraefikReachability other) {
        return routes.edge().equals(other.routes.edge())
                && Set.copyOf(addresses).equals(Set.copyOf(other.addresses));
    }

    /**
     * Falls back on the earlier results of the connection tests if there are none now. {@link HopProber} may drop its
     * results a moment before the node's new name or address is seen here.
     */
    PeerTraefikReachability orProvenAs(PeerTraefikReachability earlier) {
        return results.isEmpty()
                ? new PeerTraefikReachability(node, routes, addresses, earlier.results, earlier.through)
                : this;
    }

    /**
     * Returns true if requests can switch from the node's old name or address to this one: it was seen to get
     * the client's address.
     */
    boolean canReplace(PeerTraefikReachability old) {
        return !addresses.isEmpty()
                && old.results.keySet().stream()
                        .filter(entryPoint -> routes.edge(entryPoint.scheme()).isPresent())
                        .allMatch(entryPoint -> isReady(
                                new NodeEntryPoint(node, entryPoint.scheme()), old.through.contains(entryPoint)));
    }

    private boolean isReady(NodeEntryPoint entryPoint, boolean byHaproxy) {
        return Optional.ofNullable(results.get(entryPoint))
                .filter(result -> byHaproxy ? result.carries() && through.contains(entryPoint) : result.asNode())
                .isPresent();
    }

    /** Returns the node's latest routes, with its Traefik's URLs replaced by those recorded here. */
    NodeRoutes carrying(NodeRoutes latest) {
        return latest.at(routes.edge(), routes.plainEdge());
    }

    /**
     * Returns a copy of {@code hops} with the addresses and connection test results that are recorded here for one
     * node. {@code PeerTraefikUrlValidator} then accepts the node's Traefik at these addresses, even if the node has
     * moved.
     */
    HopProbeSnapshot in(HopProbeSnapshot hops) {
        Map<String, List<InetAddress>> resolved = new TreeMap<>(hops.resolved());
        resolved.put(node.value(), addresses);
        resolved.put(host(routes), addresses);
        Map<NodeEntryPoint, HopProbeResult> allResults = new TreeMap<>(hops.results());
        allResults.keySet().removeIf(entryPoint -> entryPoint.node().equals(node));
        allResults.putAll(results);
        Set<NodeEntryPoint> allThrough = new HashSet<>(hops.through());
        allThrough.removeIf(entryPoint -> entryPoint.node().equals(node));
        allThrough.addAll(through);
        return new HopProbeSnapshot(hops.key(), resolved, allResults, hops.listener(), allThrough, hops.faults());
    }
}
