package org.bolabaden.outrider.fleet.discovery.passthrough;

import org.bolabaden.outrider.fleet.traefik.model.Router;

/**
 * A router of this node, or a part of one, that no other node passes through.
 *
 * @param rule as it is written
 */
public record UnsharedTcpRouter(String router, String rule, String reason) {
    static UnsharedTcpRouter of(Router router, String reason) {
        return new UnsharedTcpRouter(router.shortName(), router.ruleText(), reason);
    }
}
