package org.bolabaden.outrider.fleet.discovery.passthrough;

import java.util.List;
import java.util.Objects;

/**
 * A node's report to its peers about passing through: the TLS server names that it has routers for, and the permissions
 * to pass connections (leases) that it requests and grants. Immutable.
 */
public final class PassedOffers {
    /** The offers of a node without passed names, or of a release that passes nothing through. */
    public static final PassedOffers NONE = new PassedOffers(List.of(), Leases.NONE);

    private final List<NameClaim> claims;
    private final Leases leases;

    PassedOffers(List<NameClaim> claims, Leases leases) {
        this.claims = List.copyOf(claims);
        this.leases = leases;
    }

    public List<NameClaim> claims() {
        return claims;
    }

    /** Returns these offers with other claims. */
    public PassedOffers with(List<NameClaim> others) {
        return new PassedOffers(others, leases);
    }

    Leases leases() {
        return leases;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof PassedOffers that && claims.equals(that.claims) && leases.equals(that.leases);
    }

    @Override
    public int hashCode() {
        return Objects.hash(claims, leases);
    }

    @Override
    public String toString() {
        return claims + " " + leases;
    }
}
