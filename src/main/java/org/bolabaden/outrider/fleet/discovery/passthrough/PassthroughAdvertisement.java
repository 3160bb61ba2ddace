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
import org.bolabaden.outrider.fleet.ownership.StoppedContainerClaimRetention;

/**
 * A node's report to its peers about passing through: the TLS server names that it has routers for, and the permissions
 * to pass connections (leases) that it requests and grants. Immutable.
 */
public final class PassthroughAdvertisement {
    /** The offers of a node without passed names, or of a release that passes nothing through. */
    public static final PassthroughAdvertisement NONE =
            new PassthroughAdvertisement(List.of(), SniForwardingLeases.NONE);

    private final List<AdvertisedSniRoute> claims;
    private final List<SniNameReservation> stopped;
    private final SniForwardingLeases leases;

    PassthroughAdvertisement(List<AdvertisedSniRoute> claims, SniForwardingLeases leases) {
        this(claims, List.of(), leases);
    }

    PassthroughAdvertisement(
            List<AdvertisedSniRoute> claims, List<SniNameReservation> stopped, SniForwardingLeases leases) {
        this.stopped = List.copyOf(stopped);
        this.claims = List.copyOf(claims);
        this.leases = leases;
    }

    public List<AdvertisedSniRoute> claims() {
        return claims;
    }

    public List<SniNameReservation> stopped() {
        return stopped;
    }

    /** Returns these offers with other names. */
    public PassthroughAdvertisement with(List<AdvertisedSniRoute> others, List<SniNameReservation> othersStopped) {
        return new PassthroughAdvertisement(others, othersStopped, leases);
    }

    /** Returns the names that this node's Traefik has now, and the guarded ones that have stopped. */
    public PassthroughAdvertisement after(LocalSniRouteClassifier found, StoppedContainerClaimRetention rule) {
        Instant now = rule.now().truncatedTo(ChronoUnit.MILLIS);
        Set<SniName> present =
                found.claims().stream().map(AdvertisedSniRoute::name).collect(Collectors.toSet());
        Stream<SniNameReservation> guarded = claims.stream()
                .filter(claim -> claim.isGuarded() && claim.standing() != AdvertisedSniRoute.Standing.OWN)
                .map(claim -> new SniNameReservation(claim.name(), claim.kind(), claim.priority(), claim.since(), now));
        return with(
                dated(found.claims(), _ -> now),
                Stream.concat(stopped.stream(), guarded)
                        .filter(one -> !present.contains(one.name())
                                && rule.keeps(one.name().toString(), one.gone()))
                        .toList());
    }

    /** Returns those claims with the times that their names have in these offers. */
    List<AdvertisedSniRoute> dated(Collection<AdvertisedSniRoute> found, Function<AdvertisedSniRoute, Instant> ifNew) {
        Map<SniName, Instant> since = new HashMap<>();
        stopped.forEach(one -> since.put(one.name(), one.since()));
        claims.forEach(one -> since.put(one.name(), one.since()));
        return found.stream()
                .map(one -> one.with(one.standing(), since.getOrDefault(one.name(), ifNew.apply(one))))
                .toList();
    }

    SniForwardingLeases leases() {
        return leases;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof PassthroughAdvertisement that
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
