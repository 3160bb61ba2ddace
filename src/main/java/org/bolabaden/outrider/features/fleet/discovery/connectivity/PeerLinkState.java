package org.bolabaden.outrider.features.fleet.discovery.connectivity;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.values.NodeName;

/**
 * What the last connections to one node's edge have shown, and whether this node takes a detour to it. Pure.
 *
 * <p>A detour begins only after the link has failed for some seconds during which a third node said that it reaches the
 * edge. That is longer than the third node needs to notice a dead edge itself. So a node that dies or returns causes no
 * detour.
 *
 * @param misses how many connections in a row have failed
 * @param contradicted for how long they have been failing while a third node reached the edge, counted up to the start
 *     of the next attempt
 * @param passes how many connections in a row were made
 * @param detour the node through which requests go
 */
record PeerLinkState(int misses, Duration contradicted, int passes, Optional<NodeName> detour) {
    private static final int MISSES_UNTIL_UNREACHED = 2;
    // Requests keep going through a third node until this many direct connections in a row have succeeded. That leaves
    // time to test the direct hop, so that no protected route is refused after the switch.
    private static final int PASSES_UNTIL_DIRECT = 10;

    /** Restores the state of a link from the links that an earlier process saved. */
    static PeerLinkState of(NodeName node, NodeLinkReport known) {
        return new PeerLinkState(
                known.unreached().contains(node) ? MISSES_UNTIL_UNREACHED : 0,
                Duration.ZERO,
                0,
                Optional.ofNullable(known.detours().get(node)));
    }

    /**
     * Returns the link's state after one more attempt to connect.
     *
     * @param relays the nodes that this node reaches and that reach the edge, the best first
     */
    PeerLinkState after(ConnectOutcome outcome, List<NodeName> relays, PeerLinkProbeInterval interval) {
        Optional<NodeName> kept = detour.filter(relays::contains);
        if (outcome == ConnectOutcome.ACCEPTED) {
            int more = Math.min(passes + 1, PASSES_UNTIL_DIRECT);
            return new PeerLinkState(0, Duration.ZERO, more, more < PASSES_UNTIL_DIRECT ? kept : Optional.empty());
        }
        int more = Math.min(misses + 1, MISSES_UNTIL_UNREACHED);
        if (relays.isEmpty()) {
            return new PeerLinkState(more, Duration.ZERO, 0, Optional.empty());
        }
        Duration took = outcome == ConnectOutcome.TIMED_OUT ? ConnectOutcome.TIMEOUT : Duration.ZERO;
        Duration pause = kept.isPresent() ? interval.usual() : interval.afterMisses(more);
        Duration failing = contradicted.plus(Collections.max(List.of(took, pause)));
        if (failing.compareTo(interval.untilDetour()) < 0) {
            return new PeerLinkState(more, failing, 0, kept);
        }
        return new PeerLinkState(more, interval.untilDetour(), 0, Optional.of(kept.orElse(relays.getFirst())));
    }

    boolean isUnreached() {
        return misses >= MISSES_UNTIL_UNREACHED;
    }

    /** Returns the time from the start of the last attempt to the start of the next. */
    Duration pause(PeerLinkProbeInterval interval) {
        if (detour.isPresent()) {
            return passes > 0 ? interval.quick() : interval.usual();
        }
        return misses == 1 || contradicted.isPositive() ? interval.afterMisses(misses) : interval.usual();
    }
}
