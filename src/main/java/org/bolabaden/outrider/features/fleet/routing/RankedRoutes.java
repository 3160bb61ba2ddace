package org.bolabaden.outrider.features.fleet.routing;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughReservation;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.docker.PublishedPortService;
import org.bolabaden.outrider.features.fleet.holders.ClaimRank;

/**
 * The routes of all nodes with the holders' ranks written into them, as the later steps read them.
 * Pure.
 */
record RankedRoutes(ReportedRoutes all, List<ClaimRank> ranks) {

    static RankedRoutes of(ReportedRoutes reported, List<ClaimRank> ranks) {
        Map<NodeName, NodeRoutes> routes = new TreeMap<>(reported.routes());
        Map<NodeName, List<PublishedPortService>> containers = new TreeMap<>(reported.containers());
        ranks.stream()
                .filter(rank -> !rank.ended())
                .collect(Collectors.groupingBy(
                        rank -> rank.claim().node(),
                        Collectors.toMap(rank -> rank.claim().id(), ClaimRank::since)))
                .forEach((node, since) -> {
                    routes.computeIfPresent(node, (_, nodeRoutes) -> ranked(nodeRoutes, since));
                    containers.computeIfPresent(
                            node,
                            (_, all) -> all.stream()
                                    .map(one -> one.since(since.getOrDefault(one.key(), one.since())))
                                    .toList());
                });
        return new RankedRoutes(
                new ReportedRoutes(routes, containers, reported.nodes(), reported.withoutRoutes(), reported.longDead()),
                ranks);
    }

    private static NodeRoutes ranked(NodeRoutes nodeRoutes, Map<String, Instant> since) {
        List<NodeRoute> routes = nodeRoutes.routes().stream()
                .map(one -> Optional.ofNullable(since.get(one.key()))
                        .map(one::since)
                        .orElse(one))
                .toList();
        List<PassthroughRoute> names = nodeRoutes.passthrough().claims().stream()
                .map(one -> one.with(one.state(), since.getOrDefault(one.name().toString(), one.since())))
                .toList();
        List<PassthroughReservation> stopped = nodeRoutes.passthrough().stopped().stream()
                .map(one -> new PassthroughReservation(
                        one.name(),
                        one.kind(),
                        one.priority(),
                        since.getOrDefault(one.name().toString(), one.since()),
                        one.gone()))
                .toList();
        NodeRoutes next =
                nodeRoutes.withRoutes(routes).with(nodeRoutes.passthrough().with(names, stopped));
        // Unchanged routes keep their object, so that later comparisons succeed by identity.
        return next.equals(nodeRoutes) ? nodeRoutes : next;
    }
}
