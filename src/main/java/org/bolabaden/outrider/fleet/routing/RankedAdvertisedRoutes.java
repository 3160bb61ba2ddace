package org.bolabaden.outrider.fleet.routing;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.discovery.advertised.AdvertisedRoute;
import org.bolabaden.outrider.fleet.discovery.advertised.NodeRouteAdvertisement;
import org.bolabaden.outrider.fleet.discovery.passthrough.AdvertisedSniRoute;
import org.bolabaden.outrider.fleet.discovery.passthrough.SniNameReservation;
import org.bolabaden.outrider.fleet.docker.PublishedPortService;
import org.bolabaden.outrider.fleet.election.HostClaimPrecedence;

/** The offers of all nodes with the holders' ranks written into them, as the later steps and earlier releases read them. Pure. */
record RankedAdvertisedRoutes(FleetAdvertisedRoutes all, List<HostClaimPrecedence> ranks) {

    static RankedAdvertisedRoutes of(FleetAdvertisedRoutes told, List<HostClaimPrecedence> ranks) {
        Map<NodeName, NodeRouteAdvertisement> routes = new TreeMap<>(told.routes());
        Map<NodeName, List<PublishedPortService>> containers = new TreeMap<>(told.containers());
        ranks.stream()
                .filter(rank -> !rank.ended())
                .collect(Collectors.groupingBy(
                        rank -> rank.claim().node(),
                        Collectors.toMap(rank -> rank.claim().id(), HostClaimPrecedence::since)))
                .forEach((node, since) -> {
                    routes.computeIfPresent(node, (_, offers) -> ranked(offers, since));
                    containers.computeIfPresent(
                            node,
                            (_, all) -> all.stream()
                                    .map(one -> one.since(since.getOrDefault(one.key(), one.since())))
                                    .toList());
                });
        return new RankedAdvertisedRoutes(
                new FleetAdvertisedRoutes(routes, containers, told.nodes(), told.withoutOffers(), told.longDead()),
                ranks);
    }

    private static NodeRouteAdvertisement ranked(NodeRouteAdvertisement offers, Map<String, Instant> since) {
        List<AdvertisedRoute> routes = offers.routes().stream()
                .map(one -> Optional.ofNullable(since.get(one.key()))
                        .map(one::since)
                        .orElse(one))
                .toList();
        List<AdvertisedSniRoute> names = offers.passed().claims().stream()
                .map(one ->
                        one.with(one.standing(), since.getOrDefault(one.name().toString(), one.since())))
                .toList();
        List<SniNameReservation> stopped = offers.passed().stopped().stream()
                .map(one -> new SniNameReservation(
                        one.name(),
                        one.kind(),
                        one.priority(),
                        since.getOrDefault(one.name().toString(), one.since()),
                        one.gone()))
                .toList();
        NodeRouteAdvertisement next =
                offers.withRoutes(routes).with(offers.passed().with(names, stopped));
        // Unchanged offers keep their object, so that later comparisons succeed by identity.
        return next.equals(offers) ? offers : next;
    }
}
