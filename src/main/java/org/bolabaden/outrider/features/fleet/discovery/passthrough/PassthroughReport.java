package org.bolabaden.outrider.features.fleet.discovery.passthrough;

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
import org.bolabaden.outrider.features.fleet.ownership.StoppedContainerClaimRetention;

/**
 * A node's report to its peers about passing through: the TLS server names that it has routers for, and the permissions
 * to pass connections (leases) that it requests and grants. Immutable.
 */
public final class PassthroughReport {
    /** The report of a node without passthrough names, or of a release that passes nothing through. */
    public static final PassthroughReport NONE = new PassthroughReport(List.of(), PassthroughLeases.NONE);

    private final List<PassthroughRoute> claims;
    private final List<PassthroughReservation> stopped;
    private final PassthroughLeases leases;

    PassthroughReport(List<PassthroughRoute> claims, PassthroughLeases leases) {
        this(claims, List.of(), leases);
    }

    PassthroughReport(List<PassthroughRoute> claims, List<PassthroughReservation> stopped, PassthroughLeases leases) {
        this.stopped = List.copyOf(stopped);
        this.claims = List.copyOf(claims);
        this.leases = leases;
    }

    public List<PassthroughRoute> claims() {
        return claims;
    }

    public List<PassthroughReservation> stopped() {
        return stopped;
    }

    /** Returns this report with other names. */
    public PassthroughReport with(List<PassthroughRoute> others, List<PassthroughReservation> othersStopped) {
        return new PassthroughReport(others, othersStopped, leases);
    }

    /** Returns the names that this node's Traefik has now, and the protected ones that have stopped. */
    public PassthroughReport after(PassthroughRouteClassifier classifier, StoppedContainerClaimRetention retention) {
        Instant now = retention.now().truncatedTo(ChronoUnit.MILLIS);
        Set<PassthroughName> present =
                classifier.claims().stream().map(PassthroughRoute::name).collect(Collectors.toSet());
        Stream<PassthroughReservation> reserved = claims.stream()
                .filter(route -> route.isProtected() && route.state() != PassthroughRoute.State.OWN)
                .map(route ->
                        new PassthroughReservation(route.name(), route.kind(), route.priority(), route.since(), now));
        return with(
                dated(classifier.claims(), _ -> now),
                Stream.concat(stopped.stream(), reserved)
                        .filter(one -> !present.contains(one.name())
                                && retention.keeps(one.name().toString(), one.gone()))
                        .toList());
    }

    /** Returns those claims with the times that their names have in this report. */
    List<PassthroughRoute> dated(Collection<PassthroughRoute> found, Function<PassthroughRoute, Instant> ifNew) {
        Map<PassthroughName, Instant> since = new HashMap<>();
        stopped.forEach(one -> since.put(one.name(), one.since()));
        claims.forEach(one -> since.put(one.name(), one.since()));
        return found.stream()
                .map(one -> one.with(one.state(), since.getOrDefault(one.name(), ifNew.apply(one))))
                .toList();
    }

    PassthroughLeases leases() {
        return leases;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof PassthroughReport that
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
