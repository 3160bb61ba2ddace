package org.bolabaden.outrider.features.fleet.discovery.passthrough;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.DiscoveryRules;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.ownership.FleetExposure;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * This node's knowledge of the other nodes, as far as passing connections through needs it.
 *
 * @param nodes all other nodes of the fleet, heard or not
 * @param byNode the nodes that were heard
 * @param refused for each node, including this one, the hosts that it claims but that services.yaml or a node's name
 *     gives to others
 * @param addresses the addresses of all nodes
 * @param former the addresses of removed nodes whose Traefik may still pass connections here
 */
public record PassthroughPeers(
        NodeName self,
        Set<NodeName> nodes,
        Map<NodeName, Peer> byNode,
        Map<NodeName, Set<String>> refused,
        List<String> addresses,
        UnavailablePassthroughCopies unavailable,
        List<String> former,
        OneAtATimeRelays relays,
        FleetExposure exposure,
        DiscoveryRules rules) {

    /** Describes a fleet that has removed no node, seen from a node without relays. */
    public PassthroughPeers(
            NodeName self,
            Set<NodeName> nodes,
            Map<NodeName, Peer> byNode,
            Map<NodeName, Set<String>> refused,
            List<String> addresses,
            UnavailablePassthroughCopies unavailable) {
        this(
                self,
                nodes,
                byNode,
                refused,
                addresses,
                unavailable,
                List.of(),
                OneAtATimeRelays.NONE,
                new FleetExposure(self, Map.of(), Set.of(), false),
                DiscoveryRules.ALL);
    }

    /** Returns this fleet with those addresses of removed nodes. */
    public PassthroughPeers closedTo(Set<String> removed) {
        return new PassthroughPeers(
                self,
                nodes,
                byNode,
                refused,
                addresses,
                unavailable,
                removed.stream().sorted().toList(),
                relays,
                exposure,
                rules);
    }

    /** Returns this fleet as a node with those relays sees it. */
    public PassthroughPeers with(OneAtATimeRelays own) {
        return new PassthroughPeers(self, nodes, byNode, refused, addresses, unavailable, former, own, exposure, rules);
    }

    /** Returns this fleet with what its nodes keep private. */
    public PassthroughPeers with(FleetExposure said, DiscoveryRules listed) {
        return new PassthroughPeers(self, nodes, byNode, refused, addresses, unavailable, former, relays, said, listed);
    }

    /**
     * Returns why this node passes no connection to that owner, with the line that would change that.
     *
     * @param hasCopy whether this node has the name too
     */
    Optional<String> whyWithheld(PassthroughOwner owner, boolean hasCopy) {
        String host = owner.route().name().host();
        return exposure.withholds(owner.node(), host, hasCopy)
                        || (owner.route().isAtFurtherPort()
                                && exposure.takesStrangers(host, hasCopy)
                                && exposure.isPrivateAtFurtherPort(owner.node(), host, rules))
                ? Optional.of(exposure.why(owner.node(), host).why().line())
                : Optional.empty();
    }

    /**
     * Another node, with the TLS server names that it shares for passing through.
     *
     * @param edge the IP address and port of its entry point for clients; empty while its name is not resolved
     * @param httpsHosts the claimed hosts for which it has an HTTPS router, shared or not
     * @param settings a text that changes with the settings of its entry points for clients
     * @param quiet whether its Traefik logs nothing for a test connection
     */
    public record Peer(
            Optional<Endpoint> edge, PassthroughReport report, Set<String> httpsHosts, String settings, boolean quiet) {
        /** Returns the address of its entry point for a name with that {@link PassthroughName#port}. */
        Optional<Endpoint> entryPoint(int port) {
            return edge.map(clients -> port == PassthroughName.CLIENTS ? clients : new Endpoint(clients.host(), port));
        }
    }

    boolean isRefused(NodeName node, PassthroughName name) {
        return refused.getOrDefault(node, Set.of()).contains(name.host());
    }

    Map<NodeName, PassthroughLeases> leases() {
        Map<NodeName, PassthroughLeases> all = new TreeMap<>();
        nodes.forEach(node -> all.put(node, PassthroughLeases.NONE));
        byNode.forEach((node, peer) -> all.put(node, peer.report().leases()));
        return all;
    }

    /** Returns for each TLS server name the other nodes that have a router for it, in order of preference. */
    Map<PassthroughName, List<PassthroughOwner>> claimants() {
        return byNode.entrySet().stream()
                .flatMap(peer -> peer.getValue().report().claims().stream()
                        .filter(route ->
                                route.state() != PassthroughRoute.State.OWN && !isRefused(peer.getKey(), route.name()))
                        .map(route -> new PassthroughOwner(
                                peer.getKey(), peer.getValue(), unavailable.judged(peer.getKey(), route))))
                .sorted(PassthroughOwner.FIRST)
                .collect(Collectors.groupingBy(claimant -> claimant.route().name()));
    }
}
