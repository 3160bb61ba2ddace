package org.bolabaden.outrider.fleet.discovery;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.config.registry.NodeName;

/**
 * Tracks the nodes that answer but report nothing of their Traefik. Discovery may be off there, or the sidecar has just
 * started without its state directory and has not read its Traefik yet. So such a node's earlier offers hold for ten
 * minutes: its Traefik may still serve, and the checks show whether it does. Not thread-safe.
 */
final class SilentNodes {
    private final Map<NodeName, Instant> since = new HashMap<>();

    /**
     * Returns the offers that count for a node that has just been heard.
     *
     * @param reported the offers in its present report; empty if it has none
     * @param before the offers that counted until now
     */
    Optional<NodeOffers> holding(
            NodeName node, Optional<NodeOffers> reported, Optional<NodeOffers> before, Instant now) {
        if (reported.isPresent() || before.isEmpty()) {
            since.remove(node);
            return reported;
        }
        Instant silent = since.computeIfAbsent(node, first -> now);
        return before.filter(offers -> !OfferHistory.isOver(silent, now));
    }
}
