package org.bolabaden.outrider.features.fleet.discovery.hops;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.PeerList;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * The address at which a connection shows that a node is alive. Pure.
 *
 * @param hostOnly true if a refused connection shows that too: the node has no Traefik, and this is its Outrider's port
 */
public record NodeLivenessProbeTarget(Endpoint address, boolean hostOnly) {
    /**
     * Returns the target of each peer.
     *
     * @param accepted the routes of the nodes whose edge is their own
     */
    public static Map<NodeName, NodeLivenessProbeTarget> ofPeers(
            Configuration configured, Map<NodeName, NodeRoutes> accepted) {
        Map<NodeName, NodeLivenessProbeTarget> targets = new HashMap<>();
        PeerList.of(configured.settings(), configured.registry())
                .forEach((node, url) -> targets.put(
                        node,
                        Optional.ofNullable(accepted.get(node))
                                .map(routes -> new NodeLivenessProbeTarget(Endpoint.of(routes.edge()), false))
                                .orElseGet(() -> new NodeLivenessProbeTarget(Endpoint.of(url), true))));
        return targets;
    }
}
