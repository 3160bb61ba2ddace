package org.bolabaden.outrider.fleet.discovery.passthrough;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.fleet.ownership.StoppedClaims;

/**
 * A node's report to its peers about passing through: the TLS server names that it has routers for, and the permissions
 * to pass connections (leases) that it requests and grants. Immutable.
 */
public final class PassthroughOffers {
    /** The offers of a node without passed names, or of a release that passes nothing through. */
    public static final PassthroughOffers NONE = new PassthroughOffers(List.of(), Leases.NONE);

    private final List<NameClaim> claims;
    private final List<StoppedName> stopped;
    private final Leases leases;

    PassthroughOffers(List<NameClaim> claims, Leases leases) {
        this(claims, List.of(), leases);
    }

    PassthroughOffers(List<NameClaim> claims, List<StoppedName> stopped, Leases leases) {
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
    public PassthroughOffers with(List<NameClaim> others, List<StoppedName> othersStopped) {
        return new PassthroughOffers(others, othersStopped, leases);
    }

    /** Returns the names that this node's Traefik has now, and the guarded ones that have stopped. */
    public PassthroughOffers after(OwnNames found, StoppedClaims rule) {
        Instant now = rule.now().truncatedTo(ChronoUnit.MILLIS);
        Set<SniName> present = found.claims().stream().map(NameClaim::name).collect(Collectors.toSet());
        Stream<StoppedName> guarded = claims.stream()
                .filter(claim -> claim.isGuarded() && claim.standing() != NameClaim.Standing.OWN)
                .map(claim -> new StoppedName(claim.name(), claim.kind(), claim.priority(), claim.since(), now));
        return with(
                dated(found.claims(), _ -> now),
                Stream.concat(stopped.stream(), guarded)
                        .filter(one -> !present.contains(one.name())
                                && rule.keeps(one.name().toString(), one.gone()))
                        .toList());
    }

    /** Returns those claims with the times that their names have in these offers. */
    List<NameClaim> dated(Collection<NameClaim> found, Function<NameClaim, Instant> ifNew) {
        Map<SniName, Instant> since = new HashMap<>();
        stopped.forEach(one -> since.put(one.name(), one.since()));
        claims.forEach(one -> since.put(one.name(), one.since()));
        return found.stream()
                .map(one -> one.with(one.standing(), since.getOrDefault(one.name(), ifNew.apply(one))))
                .toList();
    }

    Leases leases() {
        return leases;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof PassthroughOffers that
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
