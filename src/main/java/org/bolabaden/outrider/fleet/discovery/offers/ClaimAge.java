package org.bolabaden.outrider.fleet.discovery.offers;

import java.time.Instant;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.NodeName;
import org.bolabaden.outrider.fleet.discovery.passthrough.NameClaim;
import org.bolabaden.outrider.fleet.discovery.passthrough.SniName;
import org.bolabaden.outrider.fleet.discovery.passthrough.StoppedName;
import org.bolabaden.outrider.fleet.ownership.Claim;

/**
 * Since when a node has had a route, a passed name or a container with Outrider's own label. The older claim owns a name, so the other
 * nodes remember this for the node.
 *
 * @param claim identifies the claim among those of the node
 * @param wanted the host name that it competes for
 * @param turn the claims to one name with the same turn are a pool, in which age decides nothing; empty for a claim that pools with none
 */
public record ClaimAge(NodeName node, String claim, String wanted, String turn, Instant since) {

    /** Returns the ages of the node's claims by Traefik's labels that compete for their names. */
    public static Stream<ClaimAge> all(NodeName node, NodeOffers offers) {
        return Stream.concat(
                offers.routes().stream()
                        .filter(ClaimAge::competes)
                        .map(route -> new ClaimAge(node, route.key(), route.host(), turn(route), route.since())),
                Stream.concat(
                        offers.passed().claims().stream().map(one -> of(node, one.name(), one.since())),
                        offers.passed().stopped().stream().map(one -> of(node, one.name(), one.since()))));
    }

    private static ClaimAge of(NodeName node, SniName name, Instant since) {
        return new ClaimAge(node, key(name), name.host(), "", since);
    }

    /** A stopped container with a guard still holds its name against younger ones. */
    private static boolean competes(OfferedRoute route) {
        return route.gone().isEmpty() || !route.protection().equals(Claim.Guard.NONE);
    }

    private static String turn(OfferedRoute route) {
        return route.application() + route.protection();
    }

    private static String key(SniName name) {
        return name.host() + ":" + name.port();
    }

    /**
     * Returns the offers with other ages.
     *
     * @param age gives the age that counts, from a {@link #claim} and the age in the offers
     */
    public static NodeOffers restore(NodeOffers offers, BiFunction<String, Instant, Instant> age) {
        List<OfferedRoute> routes = offers.routes().stream()
                .map(route -> route.since(age.apply(route.key(), route.since())))
                .toList();
        List<NameClaim> names = offers.passed().claims().stream()
                .map(name -> name.with(name.standing(), age.apply(key(name.name()), name.since())))
                .toList();
        List<StoppedName> stopped = offers.passed().stopped().stream()
                .map(one -> new StoppedName(
                        one.name(), one.kind(), one.priority(), age.apply(key(one.name()), one.since()), one.gone()))
                .toList();
        return offers.withRoutes(routes).with(offers.passed().with(names, stopped));
    }

    public RememberedAge remembered() {
        return new RememberedAge(node, claim, since);
    }
}
