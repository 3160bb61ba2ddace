package org.bolabaden.outrider.features.fleet.discovery.passthrough;

import org.bolabaden.outrider.features.fleet.traefik.model.Router;

/**
 * A router of this node, or a part of one, that no other node passes through.
 *
 * @param rule as it is written
 * @param unasked true if its owner may expect all nodes to serve it
 */
public record LocalOnlyTcpRouter(String router, String rule, String reason, boolean unasked) {
    static LocalOnlyTcpRouter of(Router router, String reason, boolean unasked) {
        return new LocalOnlyTcpRouter(router.shortName(), router.ruleText(), reason, unasked);
    }
}
