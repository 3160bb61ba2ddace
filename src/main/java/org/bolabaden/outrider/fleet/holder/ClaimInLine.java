package org.bolabaden.outrider.fleet.holder;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.config.registry.NodeName;

/**
 * A node's offer, by any kind of label, as far as its {@link Rank} depends on it.
 *
 * @param host empty for a port, which has a {@link Holder} and needs no rank
 * @param pool the claims to one host with the same text share its clients in no order; empty for a claim that shares with none
 * @param passed true if its connections are passed through. It leaves the offers while it is stopped, so it needs a rank even without a rival
 * @param since the time in the offer
 */
public record ClaimInLine(Rank.Of id, String host, String pool, boolean passed, Instant since) {

    NodeName node() {
        return id.node();
    }

    /** Returns true if the order of these claims to one host decides who serves. */
    static boolean needAnOrder(List<ClaimInLine> all) {
        Map<NodeName, Set<String>> pools = all.stream()
                .filter(claim -> !claim.host.isEmpty())
                .collect(Collectors.groupingBy(
                        ClaimInLine::node, Collectors.mapping(ClaimInLine::pool, Collectors.toSet())));
        return pools.size() > 1
                && (Set.copyOf(pools.values()).size() > 1 || all.stream().anyMatch(claim -> claim.pool.isEmpty()));
    }
}
