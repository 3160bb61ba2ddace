package org.bolabaden.outrider.fleet.ownership;

import java.util.List;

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
}
