package org.bolabaden.outrider.features.fleet.ownership;

import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.support.names.ClaimedHost;

/**
 * The claims that serve their hosts, and those that were refused.
 *
 * @param served the claims that serve, the copies together; within each list in the order in which they take turns
 * @param refused the other claims, except those that are gone from a host which another claim serves
 */
public record HostNameOwnership(List<List<RouteClaim>> served, List<RejectedHostNameClaim> refused) {
    public HostNameOwnership {
        served = List.copyOf(served);
        refused = List.copyOf(refused);
    }

    /**
     * Returns the ages that a node's protected claims inherit. A copy or a replacement of a protected owner may be
     * younger than a rival that had lost to that owner. It takes an age just above the rival's, so that the name stays
     * protected when the owner is forgotten.
     */
    public Map<RouteClaim, Instant> inheritedAges(NodeName node) {
        Map<RouteClaim, Instant> ages = new HashMap<>();
        for (RejectedHostNameClaim refusal : refused) {
            if (refusal.kind() == RejectedHostNameClaim.Kind.CONTESTED) {
                refusal.holder().filter(RouteClaim::isProtected).stream()
                        .flatMap(holder -> served.stream()
                                .flatMap(List::stream)
                                .filter(holder::hasRuleOf)
                                .filter(heir -> heir.host().equals(holder.host())))
                        .filter(heir -> heir.node().equals(node) && heir.runs() && heir.isProtected())
                        .filter(heir -> !heir.letsInLike(refusal.claim())
                                && RouteClaim.OLDEST_FIRST.compare(heir, refusal.claim()) > 0)
                        .forEach(heir -> ages.merge(
                                heir,
                                refusal.claim().since().minusMillis(1),
                                BinaryOperator.minBy(Comparator.naturalOrder())));
            }
        }
        return ages;
    }

    /** Returns the claims by Traefik's labels, to the hosts that no container has won by {@code outrider.http}. */
    public HostNameOwnership ofTraefik() {
        Set<ClaimedHost> taken = served.stream()
                .map(List::getFirst)
                .filter(claim -> claim.source() == RouteClaim.Source.OUTRIDER)
                .map(RouteClaim::host)
                .collect(Collectors.toSet());
        Predicate<RouteClaim> counts =
                claim -> claim.source() == RouteClaim.Source.TRAEFIK && !taken.contains(claim.host());
        return new HostNameOwnership(
                served.stream().filter(copies -> counts.test(copies.getFirst())).toList(),
                refused.stream()
                        .filter(refusal ->
                                counts.test(refusal.claim()) || refusal.claim().isPassthrough())
                        .toList());
    }
}
