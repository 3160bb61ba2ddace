package org.bolabaden.outrider.features.fleet.discovery.routes;

import java.util.List;

/**
 * A router of this node that the other nodes do not serve.
 *
 * @param router its name, with its provider
 * @param rule its rule as written
 * @param reason why it is not shared, for the user
 * @param hosts the hosts that it names; empty if it names none or does not work
 * @param forPeers its description for the other nodes, if it listens at an entry point for clients
 * @param unasked true if its owner may expect all nodes to serve it, and no other cause says that they do not
 */
public record LocalOnlyRouter(
        String router,
        String rule,
        String reason,
        List<String> hosts,
        List<NodeRoutes.UnsharedRouter> forPeers,
        boolean unasked) {
    public LocalOnlyRouter {
        hosts = List.copyOf(hosts);
        forPeers = List.copyOf(forPeers);
    }
}
