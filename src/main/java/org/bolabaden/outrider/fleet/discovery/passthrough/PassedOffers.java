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
    private final List<StoppedName> stopped;
    private final Leases leases;

    PassedOffers(List<NameClaim> claims, Leases leases) {
        this(claims, List.of(), leases);
    }

    PassedOffers(List<NameClaim> claims, List<StoppedName> stopped, Leases leases) {
        this.stopped = List.copyOf(stopped);
        this.claims = List.copyOf(claims);
        this.leases = leases;
    }

    public List<NameClaim> claims() {
        return claims;
    }

    public List<StoppedName> stopped() {
        return stopped;
    }

    /** Returns these offers with other names. */
    public PassedOffers with(List<NameClaim> others, List<StoppedName> othersStopped) {
        return new PassedOffers(others, othersStopped, leases);
    }

    Leases leases() {
        return leases;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof PassedOffers that
                && claims.equals(that.claims)
                && stopped.equals(that.stopped)
                && leases.equals(that.leases);
    }

    @Override
    public int hashCode() {
        return Objects.hash(claims, stopped, leases);
    }

    @Override
    public String toString() {
        return claims + " " + stopped + " " + leases;
    }
}
