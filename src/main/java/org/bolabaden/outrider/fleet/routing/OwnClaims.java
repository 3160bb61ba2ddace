package org.bolabaden.outrider.fleet.routing;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.routes.HopSecret;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.discovery.LocalRouteOffers;
import org.bolabaden.outrider.fleet.discovery.offers.NodeOffers;
import org.bolabaden.outrider.fleet.discovery.passthrough.LocalSniClaims;
import org.bolabaden.outrider.fleet.discovery.passthrough.PassthroughOffers;
import org.bolabaden.outrider.fleet.docker.PublishedService;
import org.bolabaden.outrider.fleet.ownership.PortOrName;
import org.bolabaden.outrider.fleet.ownership.StoppedClaimRetention;
import org.bolabaden.outrider.fleet.routing.reports.FleetClaims;

/**
 * The one memory of what this node offers by all kinds of label, with what has {@linkplain StoppedClaimRetention stopped}. Immutable and pure.
 *
 * @param passed the names that are passed through, without their leases
 * @param containers the containers with Outrider's own labels
 * @param begun when the node began without state, for ten minutes. Its containers may be yet to start so long
 */
record OwnClaims(
        LocalRouteOffers traefik,
        PassthroughOffers passed,
        List<PublishedService> containers,
        Optional<Instant> begun) {

    static OwnClaims restored(FleetOffers saved, NodeName self, HopSecret mark, Instant now) {
        Optional<NodeOffers> own = Optional.ofNullable(saved.routes().get(self));
        PassthroughOffers passed = own.map(NodeOffers::passed).orElse(PassthroughOffers.NONE);
        return new OwnClaims(
                LocalRouteOffers.restored(own, mark),
                PassthroughOffers.NONE.with(passed.claims(), passed.stopped()),
                saved.containersOf(self),
                saved.routes().isEmpty() && saved.containers().isEmpty() ? Optional.of(now) : Optional.empty());
    }

    /** Takes what Traefik and Docker have now. Until one has answered, the claims that an earlier process knew count. */
    OwnClaims after(
            LocalRouteOffers routes,
            Optional<LocalSniClaims> names,
            Optional<List<PublishedService>> running,
            StoppedClaimRetention stopped) {
        return new OwnClaims(
                routes,
                names.map(found -> passed.after(found, stopped)).orElse(passed),
                running.map(found -> containersAfter(containers, found, stopped))
                        .orElse(containers),
                begun.filter(time -> !StoppedClaimRetention.isOver(time, stopped.now())));
    }

    /** Returns the running containers, each with the time at which it was first seen, and then the stopped ones. */
    static List<PublishedService> containersAfter(
            List<PublishedService> last, List<PublishedService> running, StoppedClaimRetention stopped) {
        Function<PublishedService, Stream<PublishedService>> earlier = sameAmong(last);
        Function<PublishedService, Stream<PublishedService>> present = sameAmong(running);
        Instant now = stopped.now();
        return Stream.concat(
                        running.stream()
                                .map(one -> one.since(earlier.apply(one)
                                        .map(PublishedService::since)
                                        .min(Instant::compareTo)
                                        .orElse(now))),
                        last.stream()
                                .filter(old -> present.apply(old).noneMatch(one -> one.published() == old.published()))
                                .filter(old -> present.apply(old).findAny().isPresent()
                                        ? !StoppedClaimRetention.isOver(
                                                old.gone().orElse(now), now)
                                        : stopped.keeps(old.key(), old.gone().orElse(now)))
                                .map(old -> old.gone(now)))
                .toList();
    }

    private static Function<PublishedService, Stream<PublishedService>> sameAmong(List<PublishedService> all) {
        Map<PortOrName, List<PublishedService>> byPlace =
                all.stream().collect(Collectors.groupingBy(PublishedService::place));
        return one -> byPlace.getOrDefault(one.place(), List.of()).stream().filter(one::isSameAs);
    }

    /** Returns the claims with the ranks that they have among the fleet's offers. */
    OwnClaims rankedAs(FleetOffers all, NodeName self) {
        Optional<NodeOffers> own = Optional.ofNullable(all.routes().get(self));
        return new OwnClaims(
                own.map(NodeOffers::routes).map(traefik::ranked).orElse(traefik),
                own.map(NodeOffers::passed).orElse(passed),
                all.containersOf(self),
                begun);
    }

    FleetClaims claims(NodeName self) {
        return FleetClaims.of(self, offers(), containers);
    }

    /** Returns the routes and passed names; empty if no process has read Traefik. */
    Optional<NodeOffers> offers() {
        return traefik.offers().map(said -> said.with(passed));
    }
}
