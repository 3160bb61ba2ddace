package org.bolabaden.outrider.discovery;

import java.time.Instant;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bolabaden.outrider.ownership.Claim;
import org.bolabaden.outrider.ownership.HeardClaims;
import org.bolabaden.outrider.registry.EdgeScheme;
import org.bolabaden.outrider.registry.NodeName;
import org.bolabaden.outrider.registry.NodeSettings;
import org.bolabaden.outrider.registry.Registry;
import org.bolabaden.outrider.traefik.model.Reach;
import org.bolabaden.outrider.traefik.model.Rule;

/**
 * Converts each route that a node offers into a {@link Claim}, the form in which routes compete for a host name. Pure.
 */
final class RouteClaims {
    private RouteClaims() {}

    /**
     * Returns the claims with their routes, except for forgotten routes and for hosts that a node's TLS options keep
     * from being shared.
     */
    static Map<Claim, OfferedRoute> of(Map<NodeName, NodeOffers> offersByNode, Instant now) {
        Set<String> closed = new HashSet<>();
        offersByNode.values().forEach(offers -> closed.addAll(offers.closed()));
        Map<Claim, OfferedRoute> claims = new LinkedHashMap<>();
        offersByNode.forEach((node, offers) -> offers.routes().stream()
                .filter(route -> !closed.contains(route.host()))
                .filter(route -> route.gone()
                        .filter(gone -> OfferHistory.isOver(gone, now))
                        .isEmpty())
                .forEach(route -> claims.putIfAbsent(claim(node, route), route)));
        return claims;
    }

    /** Returns the claims of the nodes whose edge is accepted. */
    static HeardClaims heard(NodeSettings settings, Registry files, SharedServices.Known known, Instant now) {
        Map<NodeName, NodeOffers> accepted =
                HopChoices.of(settings, files, known.offers(), known.hops()).offers();
        return new HeardClaims(List.copyOf(of(accepted, now).keySet()), known.nodes());
    }

    private static Claim claim(NodeName node, OfferedRoute route) {
        Map<EdgeScheme, Integer> priorities = new EnumMap<>(EdgeScheme.class);
        route.legs().forEach((scheme, leg) -> priorities.put(scheme, leg.priority()));
        boolean all = route.whole() || Rule.asWritten(route.rule()).reach(route.host()) == Reach.ALL;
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
