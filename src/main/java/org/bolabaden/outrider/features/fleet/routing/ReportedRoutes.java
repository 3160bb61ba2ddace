package org.bolabaden.outrider.features.fleet.routing;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.Node;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.docker.PublishedPortService;
import org.bolabaden.outrider.features.fleet.docker.services.NodeRenameMigrator;
import org.bolabaden.outrider.features.fleet.docker.services.PeerContainers;
import org.bolabaden.outrider.features.fleet.ownership.StoppedContainerClaimRetention;
import org.bolabaden.outrider.features.fleet.reports.ConfiguredNodes;
import org.bolabaden.outrider.features.fleet.reports.LatestPeerReports;

/**
 * The latest routes of every node, this one included, by all kinds of label. A node that is out of reach keeps its last
 * ones. Immutable and pure.
 *
 * <p>So does, for ten minutes, a node that answers but reports nothing of its Traefik. Discovery may be off there, or
 * the sidecar has just started without its state directory. Its Traefik may still serve, and the checks show whether it
 * does.
 *
 * @param routes the routes and passthrough names of each node's Traefik
 * @param containers the containers with Outrider's own labels
 * @param nodes the nodes of services.yaml at that time, to recognise those that are renamed later
 * @param withoutRoutes since when each such node has answered without routes
 * @param longDead the nodes that have been dead for ten minutes
 */
record ReportedRoutes(
        Map<NodeName, NodeRoutes> routes,
        Map<NodeName, List<PublishedPortService>> containers,
        Map<NodeName, Node> nodes,
        Map<NodeName, Instant> withoutRoutes,
        Set<NodeName> longDead) {

    /**
     * Takes over what was heard, and forgets the nodes that have left the fleet.
     */
    ReportedRoutes after(
            ConfiguredNodes nodes, LatestPeerReports reports, LocalRouteClaims own, Set<NodeName> dead, Instant now) {
        Map<NodeName, NodeRoutes> nextRoutes = new TreeMap<>(routes);
        Map<NodeName, Instant> since = new HashMap<>();
        reports.routesByNode()
                .forEach((node, nodeRoutes) -> nodeRoutes.ifPresentOrElse(
                        routes -> nextRoutes.put(node, routes),
                        () -> since.put(node, withoutRoutes.getOrDefault(node, now))));
        nextRoutes.keySet().retainAll(nodes.peers());
        nextRoutes.keySet().removeAll(overdue(since, now));
        since.keySet().retainAll(nextRoutes.keySet());
        own.nodeRoutes().ifPresent(routes -> nextRoutes.put(nodes.self(), routes));
        return new ReportedRoutes(
                nextRoutes, containersAfter(nodes, reports, own.containers()), nodes.nodes(), since, dead);
    }

    private Map<NodeName, List<PublishedPortService>> containersAfter(
            ConfiguredNodes configuredNodes, LatestPeerReports reports, List<PublishedPortService> own) {
        Map<NodeName, List<PublishedPortService>> all =
                NodeRenameMigrator.carry(containers, nodes, configuredNodes.nodes());
        all.putAll(new PeerContainers(reports.containers()).understood());
        all.keySet().retainAll(configuredNodes.peers());
        all.put(configuredNodes.self(), own);
        all.values().removeIf(List::isEmpty);
        return all;
    }

    /** Returns the nodes that have answered without routes for too long. */
    Set<NodeName> overdue(Instant now) {
        return overdue(withoutRoutes, now);
    }

    static Set<NodeName> overdue(Map<NodeName, Instant> since, Instant now) {
        return since.entrySet().stream()
                .filter(node -> StoppedContainerClaimRetention.isOver(node.getValue(), now))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    List<PublishedPortService> containersOf(NodeName node) {
        return containers.getOrDefault(node, List.of());
    }
}
