package org.bolabaden.outrider.fleet.discovery.services;

import java.time.Instant;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import org.bolabaden.outrider.config.registry.EdgeScheme;
import org.bolabaden.outrider.config.registry.NodeName;
import org.bolabaden.outrider.fleet.discovery.offers.NodeOffers;
import org.bolabaden.outrider.fleet.discovery.offers.OfferedRoute;
import org.bolabaden.outrider.fleet.ownership.Claim;
import org.bolabaden.outrider.fleet.ownership.StoppedClaims;
import org.bolabaden.outrider.fleet.traefik.model.Reach;
import org.bolabaden.outrider.fleet.traefik.model.Rule;

/**
 * Converts each route that a node offers into a {@link Claim}, the form in which routes compete for a host name. Pure.
 */
public final class RouteClaims {
    private RouteClaims() {}

    /**
     * Returns each offered route under its claim to a host name. Leaves out routes that were removed over ten minutes
     * ago, and hosts that some node's TLS options keep from being shared.
     *
     * @param awaited tells whether a node's stopped container keeps its claim to a host beyond ten minutes
     */
    public static Map<Claim, OfferedRoute> of(
            Map<NodeName, NodeOffers> offersByNode, BiPredicate<NodeName, String> awaited, Instant now) {
        Set<String> closed = new HashSet<>();
        offersByNode.values().forEach(offers -> closed.addAll(offers.closed()));
        Map<Claim, OfferedRoute> claims = new LinkedHashMap<>();
        offersByNode.forEach((node, offers) -> offers.routes().stream()
                .filter(route -> !closed.contains(route.host().text()))
                .filter(route -> route.gone()
                        .filter(gone -> StoppedClaims.isOver(gone, now) && !awaited.test(node, route.host().text()))
                        .isEmpty())
                .forEach(route -> claims.putIfAbsent(claim(node, route), route)));
        return claims;
    }

    private static Claim claim(NodeName node, OfferedRoute route) {
        Map<EdgeScheme, Integer> priorities = new EnumMap<>(EdgeScheme.class);
        route.variants().forEach((scheme, variant) -> priorities.put(scheme, variant.priority()));
        boolean all = route.whole() || Rule.asWritten(route.rule()).reach(route.host().text()) == Reach.ALL;
        return new Claim(
                route.host(),
                node,
                Claim.Source.TRAEFIK,
                new Claim.Requests(route.rule(), all, priorities),
                route.application(),
                route.protection(),
                route.copies(),
                route.since(),
                route.gone());
    }
}
