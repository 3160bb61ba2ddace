package org.bolabaden.outrider.fleet.discovery.services;

import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.config.registry.routes.EntryPointScheme;
import org.bolabaden.outrider.fleet.discovery.advertised.NodeRouteAdvertisement;
import org.bolabaden.outrider.fleet.discovery.advertised.WildcardRouter;
import org.bolabaden.outrider.fleet.traefik.model.HostPatterns;
import org.bolabaden.outrider.fleet.traefik.model.Rule;
import org.bolabaden.outrider.support.names.HostNameOrWildcard;

/**
 * A wildcard router, and which of its patterns of hosts its node shares. Finding those is costly, and each shared pattern of the fleet
 * asks for them. Pure.
 *
 * @param unshared the patterns that its node does not advertise with this rule
 * @param sharesAny true if the rule has a further pattern, which its node advertises
 */
record WildcardRouterPatterns(
        Rule rule, int priority, EntryPointScheme scheme, List<HostNameOrWildcard> unshared, boolean sharesAny) {

    /** Leaves out the routers whose rule cannot be read. */
    static List<WildcardRouterPatterns> of(NodeRouteAdvertisement node) {
        return node.wide().stream()
                .flatMap(router -> router.rule().map(rule -> of(node, router, rule)).stream())
                .toList();
    }

    private static WildcardRouterPatterns of(NodeRouteAdvertisement node, WildcardRouter router, Rule rule) {
        List<HostNameOrWildcard> all = HostPatterns.in(rule);
        List<HostNameOrWildcard> unshared =
                all.stream().filter(one -> !isAdvertised(node, rule, one)).toList();
        return new WildcardRouterPatterns(
                rule, router.priority(), router.scheme(), unshared, unshared.size() < all.size());
    }

    private static boolean isAdvertised(NodeRouteAdvertisement node, Rule rule, HostNameOrWildcard pattern) {
        return node.routes().stream()
                .anyMatch(route -> route.host().equals(pattern) && isUnder(rule, pattern, route.rule()));
    }

    /** Returns true if the rule, narrowed to the pattern, has that text. */
    static boolean isUnder(Rule rule, HostNameOrWildcard pattern, String restricted) {
        return HostPatterns.restricted(rule, pattern).map(Rule::text).equals(Optional.of(restricted));
    }
}
