package org.bolabaden.outrider.features.fleet.discovery.hops;

import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.at;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.entryPoint;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.telling;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.HopProbeResult;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.HopProbeSnapshot;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.NodeEntryPoint;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.NodeLinkReport;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeAddresses;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.discovery.routes.TraefikCapabilities;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Three nodes at 10.8.0.1 to 10.8.0.3 as node1 knows them. At first node1 has a HAProxy, and has heard no other node.
 */
public final class HopChoicesFleet {
    public static final String NODES = "10.8.0.0/24";

    public final Map<NodeName, NodeRoutes> routesByNode =
            new TreeMap<>(Map.of(node(1), telling(at("10.8.0.1"), true, entryPoint())));
    final Map<String, List<InetAddress>> resolved = new HashMap<>();
    final Map<NodeEntryPoint, HopProbeResult> proofs = new HashMap<>();
    final Set<NodeEntryPoint> through = new HashSet<>();
    final Map<NodeEntryPoint, String> faults = new HashMap<>();
    String key = "key";

    public static NodeName node(int number) {
        return new NodeName("node" + number);
    }

    static NodeEntryPoint https(int node) {
        return new NodeEntryPoint(node(node), EntryPointScheme.HTTPS);
    }

    static NodeEntryPoint http(int node) {
        return new NodeEntryPoint(node(node), EntryPointScheme.HTTP);
    }

    /** An entry point that believes X-Forwarded-For from these ranges. */
    public static TraefikCapabilities.OfEntryPoint believing(String... ranges) {
        return new TraefikCapabilities.OfEntryPoint(List.of(ranges), List.of(), List.of(), List.of(), "", false);
    }

    /** From now on node1 has no HAProxy, and that entry point for HTTPS. */
    public void lacksHaproxy(TraefikCapabilities.OfEntryPoint entryPoint, NodeRoute... routes) {
        routesByNode.put(node(1), telling(at("10.8.0.1", routes), false, entryPoint));
    }

    /** The node has a HAProxy, that entry point for HTTPS, and these routes. */
    public void has(int node, TraefikCapabilities.OfEntryPoint entryPoint, NodeRoute... routes) {
        routesByNode.put(node(node), telling(at("10.8.0." + node, routes), true, entryPoint));
    }

    public void has(int node, TraefikCapabilities capabilities, NodeRoute... routes) {
        NodeRoutes plain = at("10.8.0." + node, routes);
        routesByNode.put(
                node(node),
                new NodeRoutes(
                        plain.edge(),
                        plain.plainEdge(),
                        plain.entryPoints(),
                        plain.routes(),
                        List.of(),
                        List.of(),
                        Optional.empty(),
                        Optional.of(capabilities)));
    }

    /**
     * The node's address leads to its entry point for clients, which sees node1's address and takes no PROXY header.
     */
    public void reaches(int node) {
        proven(node, true, true, false);
    }

    /** The PROXY hop to the node is proven from end to end. */
    public void reachesByProxy(int node) {
        proven(node, true, true, true);
        through.add(https(node));
    }

    public void losesHaproxy() {
        through.forEach(entryPoint -> faults.put(entryPoint, "HAProxy does not answer"));
    }

    /** The node's entry point for clients sees a gateway's address in place of node1's. */
    void isMasqueradedAt(int node) {
        proven(node, true, false, false);
    }

    void proven(int node, boolean entryPoint, boolean asNode, boolean carries) {
        proofs.put(https(node), new HopProbeResult(new Endpoint("10.8.0." + node, 443), entryPoint, asNode, carries));
    }

    /** The link from node1 to node3 is missing, and the requests go by way of node2. */
    public void reachesNode3ByWayOfNode2() {
        reports(1, new NodeLinkReport(Set.of(node(3)), Map.of(node(3), node(2))));
    }

    void reports(int node, NodeLinkReport links) {
        routesByNode.computeIfPresent(node(node), (_, routes) -> routes.with(links));
    }

    public HopChoices choices() {
        return new HopChoices(
                node(1),
                routesByNode,
                new NodeAddresses(Map.of(node(2), address(2), node(3), address(3)), address(1)),
                new HopProbeSnapshot(key, resolved, proofs, "", through, faults));
    }

    private static List<InetAddress> address(int node) {
        return List.of(InetAddress.ofLiteral("10.8.0." + node));
    }
}
