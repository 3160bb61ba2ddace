package org.bolabaden.outrider.fleet.routing;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.routes.NodeToNodeRequestSecret;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.discovery.LocalAdvertisedRoutes;
import org.bolabaden.outrider.fleet.discovery.advertised.NodeRouteAdvertisement;
import org.bolabaden.outrider.fleet.discovery.passthrough.LocalSniRouteClassifier;
import org.bolabaden.outrider.fleet.discovery.passthrough.PassthroughAdvertisement;
import org.bolabaden.outrider.fleet.docker.PublishedPortService;
import org.bolabaden.outrider.fleet.ownership.PortOrHostName;
import org.bolabaden.outrider.fleet.ownership.StoppedContainerClaimRetention;
import org.bolabaden.outrider.fleet.routing.reports.FleetRouteClaims;

/**
 * The one memory of what this node offers by all kinds of label, with what has {@linkplain StoppedContainerClaimRetention stopped}. Immutable and pure.
 *
 * @param passed the names that are passed through, without their leases
 * @param containers the containers with Outrider's own labels
 * @param begun when the node began without state, for ten minutes. Its containers may be yet to start so long
 */
record LocalRouteClaims(
        LocalAdvertisedRoutes traefik,
        PassthroughAdvertisement passed,
        List<PublishedPortService> containers,
        Optional<Instant> begun) {

    static LocalRouteClaims restored(
            FleetAdvertisedRoutes saved, NodeName self, NodeToNodeRequestSecret mark, Instant now) {
        Optional<NodeRouteAdvertisement> own =
                Optional.ofNullable(saved.routes().get(self));
        PassthroughAdvertisement passed =
                own.map(NodeRouteAdvertisement::passed).orElse(PassthroughAdvertisement.NONE);
        return new LocalRouteClaims(
                LocalAdvertisedRoutes.restored(own, mark),
                PassthroughAdvertisement.NONE.with(passed.claims(), passed.stopped()),
                saved.containersOf(self),
                saved.routes().isEmpty() && saved.containers().isEmpty() ? Optional.of(now) : Optional.empty());
    }

    /** Takes what Traefik and Docker have now. Until one has answered, the claims that an earlier process knew count. */
    LocalRouteClaims after(
            LocalAdvertisedRoutes routes,
            Optional<LocalSniRouteClassifier> names,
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
        Map<PortOrHostName, List<PublishedPortService>> byPlace =
                all.stream().collect(Collectors.groupingBy(PublishedPortService::place));
        return one -> byPlace.getOrDefault(one.place(), List.of()).stream().filter(one::isSameAs);
    }

    /** Returns the claims with the ranks that they have among the fleet's offers. */
    LocalRouteClaims rankedAs(FleetAdvertisedRoutes all, NodeName self) {
        Optional<NodeRouteAdvertisement> own = Optional.ofNullable(all.routes().get(self));
        return new LocalRouteClaims(
                own.map(NodeRouteAdvertisement::routes).map(traefik::ranked).orElse(traefik),
                own.map(NodeRouteAdvertisement::passed).orElse(passed),
                all.containersOf(self),
                begun);
    }

    FleetRouteClaims claims(NodeName self) {
        return FleetRouteClaims.of(self, offers(), containers);
    }

    /** Returns the routes and passed names; empty if no process has read Traefik. */
    Optional<NodeRouteAdvertisement> offers() {
        return traefik.offers().map(said -> said.with(passed));
    }
}
