package org.bolabaden.outrider.features.fleet.gone;

import java.time.Instant;
import org.bolabaden.outrider.core.config.values.NodeName;

/**
 * The note that {@code outrider forget} leaves for one node's name. Every node keeps the notes that it hears and tells
 * them on, so they reach a node that was away. A note covers one outage: the first node that sees the name back marks
 * it as over, and that mark spreads in the same manner. No two clocks are compared.
 *
 * @param id the name's {@link RouteClaimKey#id}
 * @param at when the command was typed, which tells the notes of two outages apart
 */
public record ForgottenServiceTombstone(NodeName node, String id, Instant at, boolean over) {

    ForgottenServiceTombstone ended() {
        return new ForgottenServiceTombstone(node, id, at, true);
    }

    String copy() {
        return GoneService.copyOf(node, id);
    }
}
