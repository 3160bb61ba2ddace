package org.bolabaden.outrider.fleet.discovery.passthrough;

import org.bolabaden.outrider.fleet.traefik.model.Router;

/**
 * A router of this node, or a part of one, that no other node passes through.
 *
 * @param rule as it is written
 */
public record KeptRouter(String router, String rule, String reason) {
    static KeptRouter of(Router router, String reason) {
        return new KeptRouter(router.shortName(), router.ruleText(), reason);
    }
}
