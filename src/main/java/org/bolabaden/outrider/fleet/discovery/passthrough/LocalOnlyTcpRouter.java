package org.bolabaden.outrider.fleet.discovery.passthrough;

import org.bolabaden.outrider.fleet.traefik.model.Router;

/**
 * A router of this node, or a part of one, that no other node passes through.
 *
 * @param rule as it is written
 */
public record LocalOnlyTcpRouter(String router, String rule, String reason) {
    static LocalOnlyTcpRouter of(Router router, String reason) {
        return new LocalOnlyTcpRouter(router.shortName(), router.ruleText(), reason);
    }
}
