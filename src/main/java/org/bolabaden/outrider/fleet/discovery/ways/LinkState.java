package org.bolabaden.outrider.fleet.discovery.ways;

import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.config.registry.NodeName;

/**
 * What the last connections to one node's edge have shown, and whether this node takes a detour to it. Pure.
 *
 * <p>A detour begins only after several failures in a row during which a third node said that it reaches the edge. That takes longer than
 * the third node needs to notice a dead edge itself. So a node that dies or returns causes no detour.
 *
 * @param misses how many connections in a row have failed
 * @param contradicted how many of the last of them failed while a third node reached the edge
 * @param passes how many connections in a row were made
 * @param detour the node by way of which requests go
 */
record LinkState(int misses, int contradicted, int passes, Optional<NodeName> detour) {
    static final int MISSES_UNTIL_UNREACHED = 2;
    static final int MISSES_UNTIL_DETOUR = 6;
    // Requests keep going through a third node until this many direct connections in a row have succeeded. That leaves
    // time to test the direct hop, so that no guarded route is refused after the switch.
    static final int PASSES_UNTIL_DIRECT = 10;

    /** Restores the state of a link from the links that an earlier process saved. */
    static LinkState of(NodeName node, Links known) {
        return new LinkState(
                known.unreached().contains(node) ? MISSES_UNTIL_DETOUR : 0,
                0,
                0,
                Optional.ofNullable(known.detours().get(node)));
    }

    /**
     * Returns the link's state after one more connection attempt.
     *
     * @param ways the nodes that this node reaches and that reach the edge, the best first
     */
    LinkState after(boolean connected, List<NodeName> ways) {
        Optional<NodeName> kept = detour.filter(ways::contains);
        if (connected) {
            int more = Math.min(passes + 1, PASSES_UNTIL_DIRECT);
            return new LinkState(0, 0, more, kept.filter(any -> more < PASSES_UNTIL_DIRECT));
        }
        int against = ways.isEmpty() ? 0 : Math.min(contradicted + 1, MISSES_UNTIL_DETOUR);
        return new LinkState(
                Math.min(misses + 1, MISSES_UNTIL_DETOUR),
                against,
                0,
                kept.or(() -> ways.stream().findFirst().filter(any -> against == MISSES_UNTIL_DETOUR)));
    }

    boolean isUnreached() {
        return misses >= MISSES_UNTIL_UNREACHED;
    }

    /**
     * Returns true if the link to the node seems to be failing or recovering, so that it should be tested more often.
     */
    boolean isUnsettled() {
        return detour.isPresent() ? passes > 0 : contradicted > 0 || (misses > 0 && !isUnreached());
    }
}
