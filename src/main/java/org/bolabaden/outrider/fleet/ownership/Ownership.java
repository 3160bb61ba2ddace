package org.bolabaden.outrider.fleet.ownership;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The claims that serve their hosts, and those that were refused.
 *
 * @param served the claims that serve, the twins together; within each list in the order in which they take turns
 * @param refused the other claims, except those that are gone from a host which another claim serves
 */
public record Ownership(List<List<Claim>> served, List<Refusal> refused) {
    public Ownership {
        served = List.copyOf(served);
        refused = List.copyOf(refused);
    }

    /** Returns the claims by Traefik's labels, to the hosts that no container has won by {@code outrider.http}. */
    public Ownership ofTraefik() {
        Set<String> taken = served.stream()
                .map(List::getFirst)
                .filter(claim -> claim.source() == Claim.Source.OUTRIDER)
                .map(Claim::host)
                .collect(Collectors.toSet());
        Predicate<Claim> counts = claim -> claim.source() == Claim.Source.TRAEFIK && !taken.contains(claim.host());
        return new Ownership(
                served.stream().filter(twins -> counts.test(twins.getFirst())).toList(),
                refused.stream().filter(refusal -> counts.test(refusal.claim())).toList());
    }
}
