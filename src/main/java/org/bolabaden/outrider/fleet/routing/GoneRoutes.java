package org.bolabaden.outrider.fleet.routing;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.NodeName;
import org.bolabaden.outrider.fleet.discovery.offers.NodeOffers;
import org.bolabaden.outrider.fleet.discovery.passthrough.StoppedName;
import org.bolabaden.outrider.fleet.ownership.StoppedClaims;

/**
 * The times at which the routes and passed names went that are still offered. Such a route is forgotten without any news from its node.
 *
 * @param times one for each route
 */
record GoneRoutes(List<Instant> times) {

    static GoneRoutes of(Map<NodeName, NodeOffers> offers) {
        return new GoneRoutes(offers.values().stream()
                .flatMap(node -> Stream.concat(
                        node.routes().stream().flatMap(route -> route.gone().stream()),
                        node.passed().stopped().stream().map(StoppedName::gone)))
                .toList());
    }

    /** Returns how many of the routes are forgotten by now. */
    long forgotten(Instant now) {
        return times.stream().filter(gone -> StoppedClaims.isOver(gone, now)).count();
    }
}
