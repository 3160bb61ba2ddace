package org.bolabaden.outrider.features.frontdoor.checks;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.values.NodeName;

/**
 * When a node looks its names up again. The nodes share each period evenly by the wall clock, so three nodes notice a
 * lost record within 20 s, though each asks once a minute. Clocks that differ only make the gaps uneven. Pure.
 *
 * @param before how many nodes have an earlier turn
 * @param nodes how many nodes take turns
 */
record DnsLookupTurn(long before, long nodes) {
    static final DnsLookupTurn ALONE = new DnsLookupTurn(0, 1);

    static DnsLookupTurn of(Configuration running) {
        Registry registry = running.registry();
        return of(registry.nameOf(running.settings().node()), registry.nodes().keySet());
    }

    /** Orders the nodes by name. The list may lack this node. */
    static DnsLookupTurn of(NodeName self, Collection<NodeName> listed) {
        return new DnsLookupTurn(
                listed.stream().filter(node -> node.compareTo(self) < 0).count(),
                listed.size() + (listed.contains(self) ? 0 : 1));
    }

    /** Returns the time until the next turn, which is above zero and at most one period. */
    Duration until(Duration period, Instant now) {
        long millis = period.toMillis();
        return period.minusMillis(Math.floorMod(now.toEpochMilli() - millis * before / nodes, millis));
    }
}
