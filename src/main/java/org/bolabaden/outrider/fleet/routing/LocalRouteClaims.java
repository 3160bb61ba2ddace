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
import org.bolabaden.outrider.fleet.discovery.LocalRoutes;
import org.bolabaden.outrider.fleet.discovery.passthrough.PassthroughReport;
import org.bolabaden.outrider.fleet.discovery.passthrough.PassthroughRouteClassifier;
import org.bolabaden.outrider.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.fleet.docker.PublishedPortService;
import org.bolabaden.outrider.fleet.ownership.ClaimedPlace;
import org.bolabaden.outrider.fleet.ownership.StoppedContainerClaimRetention;
import org.bolabaden.outrider.fleet.routing.reports.FleetRouteClaims;

/**
 * The one memory of what this node shares by all kinds of label, with what has
 * {@linkplain StoppedContainerClaimRetention stopped}. Immutable and pure.
 *
 * @param passed the names that are passed through, without their leases
 * @param containers the containers with Outrider's own labels
 * @param begun when the node began without state, for ten minutes. Its containers may be yet to start so long
 */
record LocalRouteClaims(
        LocalRoutes traefik, PassthroughReport passed, List<PublishedPortService> containers, Optional<Instant> begun) {

    static LocalRouteClaims restored(ReportedRoutes saved, NodeName self, HopSecret mark, Instant now) {
        Optional<NodeRoutes> own = Optional.ofNullable(saved.routes().get(self));
        PassthroughReport passed = own.map(NodeRoutes::passed).orElse(PassthroughReport.NONE);
        return new LocalRouteClaims(
                LocalRoutes.restored(own, mark),
                PassthroughReport.NONE.with(passed.claims(), passed.stopped()),
                saved.containersOf(self),
                saved.routes().isEmpty() && saved.containers().isEmpty() ? Optional.of(now) : Optional.empty());
    }

    /**
     * Takes what Traefik and Docker have now. Until one has answered, the claims that an earlier process knew count.
     */
    LocalRouteClaims after(
            LocalRoutes routes,
            Optional<PassthroughRouteClassifier> names,
            Optional<List<PublishedPortService>> running,
            StoppedContainerClaimRetention stopped) {
        return new LocalRouteClaims(
                routes,
                names.map(found -> passed.after(found, stopped)).orElse(passed),
                running.map(found -> containersAfter(containers, found, stopped))
                        .orElse(containers),
                begun.filter(time -> !StoppedContainerClaimRetention.isOver(time, stopped.now())));
    }

    /** Returns the running containers, each with the time at which it was first seen, and then the stopped ones. */
    static List<PublishedPortService> containersAfter(
            List<PublishedPortService> last,
            List<PublishedPortService> running,
            StoppedContainerClaimRetention stopped) {
        Function<PublishedPortService, Stream<PublishedPortService>> earlier = sameAmong(last);
        Function<PublishedPortService, Stream<PublishedPortService>> present = sameAmong(running);
        Instant now = stopped.now();
        return Stream.concat(
                        running.stream()
                                .map(one -> one.since(earlier.apply(one)
                                        .map(PublishedPortService::since)
                                        .min(Instant::compareTo)
                                        .orElse(now))),
                        last.stream()
                                .filter(old -> present.apply(old).noneMatch(one -> one.published() == old.published()))
                                .filter(old -> present.apply(old).findAny().isPresent()
                                        ? !StoppedContainerClaimRetention.isOver(
                                                old.gone().orElse(now), now)
                                        : stopped.keeps(old.key(), old.gone().orElse(now)))
                                .map(old -> old.gone(now)))
                .toList();
    }

    private static Function<PublishedPortService, Stream<PublishedPortService>> sameAmong(
            List<PublishedPortService> all) {
        Map<ClaimedPlace, List<PublishedPortService>> byPlace =
                all.stream().collect(Collectors.groupingBy(PublishedPortService::place));
        return one -> byPlace.getOrDefault(one.place(), List.of()).stream().filter(one::isSameAs);
    }

    /** Returns the claims with the ranks that they have among the fleet's routes. */
    LocalRouteClaims rankedAs(ReportedRoutes all, NodeName self) {
        Optional<NodeRoutes> own = Optional.ofNullable(all.routes().get(self));
        return new LocalRouteClaims(
                own.map(NodeRoutes::routes).map(traefik::ranked).orElse(traefik),
                own.map(NodeRoutes::passed).orElse(passed),
                all.containersOf(self),
                begun);
    }

    FleetRouteClaims claims(NodeName self) {
        return FleetRouteClaims.of(self, offers(), containers);
    }

    /** Returns the routes and passthrough names; empty if no process has read Traefik. */
    Optional<NodeRoutes> offers() {
        return traefik.offers().map(routes -> routes.with(passed));
    }
}
