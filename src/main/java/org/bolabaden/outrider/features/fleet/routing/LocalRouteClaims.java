package org.bolabaden.outrider.features.fleet.routing;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.routes.HopSecret;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.LocalRoutes;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughReport;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughRouteClassifier;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.docker.PublishedPortService;
import org.bolabaden.outrider.features.fleet.ownership.ClaimedPlace;
import org.bolabaden.outrider.features.fleet.ownership.StoppedContainerClaimRetention;
import org.bolabaden.outrider.features.fleet.reports.FleetRouteClaims;

/**
 * The one memory of what this node shares by all kinds of label, with what has
 * {@linkplain StoppedContainerClaimRetention stopped}. Immutable and pure.
 *
 * @param passthrough the names that are passed through, without their leases
 * @param containers the containers with Outrider's own labels
 * @param begun when the node began without state, for ten minutes. Its containers may be yet to start so long
 */
record LocalRouteClaims(
        LocalRoutes traefik,
        PassthroughReport passthrough,
        List<PublishedPortService> containers,
        Optional<Instant> begun) {

    static LocalRouteClaims restored(ReportedRoutes saved, NodeName self, HopSecret secret, Instant now) {
        Optional<NodeRoutes> own = Optional.ofNullable(saved.routes().get(self));
        PassthroughReport passthrough = own.map(NodeRoutes::passthrough).orElse(PassthroughReport.NONE);
        return new LocalRouteClaims(
                LocalRoutes.restored(own, secret),
                PassthroughReport.NONE.with(passthrough.claims(), passthrough.stopped()),
                saved.containersOf(self),
                saved.routes().isEmpty() && saved.containers().isEmpty() ? Optional.of(now) : Optional.empty());
    }

    /**
     * Takes what Traefik and Docker have now. Until one has answered, the claims that an earlier process knew count.
     */
    LocalRouteClaims after(
            LocalRoutes routes,
            Optional<PassthroughRouteClassifier> classifier,
            Optional<List<PublishedPortService>> running,
            StoppedContainerClaimRetention retention) {
        return new LocalRouteClaims(
                routes,
                classifier.map(found -> passthrough.after(found, retention)).orElse(passthrough),
                running.map(found -> containersAfter(containers, found, retention))
                        .orElse(containers),
                begun.filter(time -> !StoppedContainerClaimRetention.isOver(time, retention.now())));
    }

    /** Returns the running containers, each with the time at which it was first seen, and then the stopped ones. */
    static List<PublishedPortService> containersAfter(
            List<PublishedPortService> last,
            List<PublishedPortService> running,
            StoppedContainerClaimRetention retention) {
        Function<PublishedPortService, Stream<PublishedPortService>> earlier = sameAmong(last);
        Function<PublishedPortService, Stream<PublishedPortService>> present = sameAmong(running);
        Instant now = retention.now();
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
                                        : retention.keeps(old.key(), old.gone().orElse(now)))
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
                own.map(NodeRoutes::passthrough).orElse(passthrough),
                all.containersOf(self),
                begun);
    }

    FleetRouteClaims claims(NodeName self) {
        return FleetRouteClaims.of(self, nodeRoutes(), containers);
    }

    /** Returns the routes and passthrough names; empty if no process has read Traefik. */
    Optional<NodeRoutes> nodeRoutes() {
        return traefik.nodeRoutes().map(routes -> routes.with(passthrough));
    }
}
