package org.bolabaden.outrider.features.fleet.discovery.services;

import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.discovery.routes.WildcardRouter;
import org.bolabaden.outrider.features.fleet.traefik.model.HostPatterns;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.support.names.ClaimedHost;

/**
 * A wildcard router, and which of its patterns of hosts its node shares. Finding those is costly, and each shared
 * pattern of the fleet asks for them. Pure.
 *
 * @param unshared the patterns that its node does not share with this rule
 * @param sharesAny true if the rule has a further pattern, which its node shares
 */
record WildcardRouterPatterns(
        Rule rule, int priority, EntryPointScheme scheme, List<ClaimedHost> unshared, boolean sharesAny) {

    /** Leaves out the routers whose rule cannot be read. */
    static List<WildcardRouterPatterns> of(NodeRoutes node) {
        return node.wildcards().stream()
                .flatMap(router -> router.rule().map(rule -> of(node, router, rule)).stream())
                .toList();
    }

    private static WildcardRouterPatterns of(NodeRoutes node, WildcardRouter router, Rule rule) {
        List<ClaimedHost> all = HostPatterns.in(rule);
        List<ClaimedHost> unshared =
                all.stream().filter(one -> !isShared(node, rule, one)).toList();
        return new WildcardRouterPatterns(
                rule, router.priority(), router.scheme(), unshared, unshared.size() < all.size());
    }

    private static boolean isShared(NodeRoutes node, Rule rule, ClaimedHost pattern) {
        return node.routes().stream()
                .anyMatch(route -> route.host().equals(pattern) && isUnder(rule, pattern, route.rule()));
    }

    /** Returns true if the rule, narrowed to the pattern, has that text. */
    static boolean isUnder(Rule rule, ClaimedHost pattern, String restricted) {
        return HostPatterns.restricted(rule, pattern).map(Rule::text).equals(Optional.of(restricted));
    }
}
