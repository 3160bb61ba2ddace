package org.bolabaden.outrider.fleet.discovery;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.Copies;
import org.bolabaden.outrider.config.registry.NodeName;
import org.bolabaden.outrider.fleet.discovery.passthrough.NameClaim;
import org.jspecify.annotations.Nullable;

/**
 * Since when a node has had a route or a passed name. The older claim owns a name, so the other nodes remember this for the node.
 *
 * @param claim identifies the route or name among those of the node
 * @param host the host that it is for
 * @param turn the claims to one host with the same turn are a pool, in which age decides nothing; empty for a claim that pools with none
 */
record ClaimAge(NodeName node, String claim, String host, String turn, Instant since) {
    /** Returns the ages of the claims that the node's running containers make. */
    static Stream<ClaimAge> all(NodeName node, NodeOffers offers) {
        return Stream.concat(
                offers.routes().stream()
                        .filter(route -> route.gone().isEmpty())
                        .map(route -> new ClaimAge(node, route.key(), route.host(), turn(route), route.since())),
                offers.passed().claims().stream()
                        .map(name -> new ClaimAge(node, key(name), name.name().host(), "", name.since())));
    }

    private static String turn(OfferedRoute route) {
        return route.copies() == Copies.ONE_AT_A_TIME ? "" : route.application() + route.protection();
    }

    private static String key(NameClaim name) {
        return name.name().host() + ":" + name.name().port();
    }

    /** Returns the offers with these former ages, by {@link #claim}, for the claims that began after them and before {@code until}. */
    static NodeOffers restore(NodeOffers offers, Map<String, Instant> former, Instant until) {
        List<OfferedRoute> routes = offers.routes().stream()
                .map(route -> route.since(older(former.get(route.key()), route.since(), until)))
                .toList();
        List<NameClaim> names = offers.passed().claims().stream()
                .map(name -> name.with(name.standing(), older(former.get(key(name)), name.since(), until)))
                .toList();
        return offers.withRoutes(routes).with(offers.passed().with(names));
    }

    private static Instant older(@Nullable Instant former, Instant since, Instant until) {
        return former != null && former.isBefore(since) && since.isBefore(until) ? former : since;
    }
}
