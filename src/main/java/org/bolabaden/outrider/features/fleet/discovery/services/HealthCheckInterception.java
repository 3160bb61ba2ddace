package org.bolabaden.outrider.features.fleet.discovery.services;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.values.AddressRange;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.hops.HopChoices;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes.UnsharedRouter;
import org.bolabaden.outrider.features.fleet.traefik.model.HealthCheckRuleMatcher;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;

/**
 * Finds out whether another router of the user's may get the health check of a route, while the route's clients still
 * reach its container. The check would then judge another container, or meet Outrider's router for another node and
 * take the container for absent. Pure.
 *
 * <p>All nodes must come to the same result, because only an owner that sends no request tells the others of a closed
 * port. So the result does not depend on the node that asks.
 *
 * @param route the route as the owner reports it
 * @param probeHost the host name in the check's request
 */
record HealthCheckInterception(
        HopChoices hops, FleetRoutersForHostName host, NodeName owner, NodeRoute route, String probeHost) {

    // A Traefik sees its own node's checks come from one of these, unless they come from the node's address.
    private static final List<String> LOOPBACK_AND_DOCKER = List.of("127.0.0.1", "::1", "172.16.0.0/12");

    /** Routers that leave the route no request over any scheme do not count: the check then fares as all clients do. */
    boolean isPossibleAt(String path) {
        HealthCheckRuleMatcher matcher = new HealthCheckRuleMatcher(probeHost, path, this::mayHaveNode);
        return rivals(route.mainScheme(), matcher)
                .anyMatch(rival -> leavesRequests(rival) || isReachedByAnotherScheme(matcher));
    }

    private boolean isReachedByAnotherScheme(HealthCheckRuleMatcher matcher) {
        return route.variants().keySet().stream()
                .filter(scheme -> scheme != route.mainScheme())
                .anyMatch(scheme -> rivals(scheme, matcher).allMatch(this::leavesRequests));
    }

    /** Returns the rules of the other routers that may take the check's request over that scheme. */
    private Stream<Rule> rivals(EntryPointScheme scheme, HealthCheckRuleMatcher matcher) {
        return Stream.concat(namingRules(scheme), wildcardRules(scheme, matcher))
                .filter(rule -> !rule.isEmpty() && !rule.equals(route.rule()))
                .map(Rule::asWritten)
                .filter(rival -> matcher.match(rival) != Rule.Match.NO);
    }

    /** Returns the rules of all nodes' routers for the host that may outrank the route, and lead elsewhere. */
    private Stream<String> namingRules(EntryPointScheme scheme) {
        Set<String> harmless = host.routesOf(owner).stream()
                .filter(other -> leadsToTheSameContainer(other, scheme))
                .map(NodeRoute::rule)
                .collect(Collectors.toSet());
        Stream<String> shared = host.allRoutes()
                .filter(other -> other.gone().isEmpty() && !harmless.contains(other.rule()))
                .filter(other -> other.variant(scheme)
                        .filter(router -> mayOutrank(router.priority(), scheme))
                        .isPresent())
                .map(NodeRoute::rule);
        Stream<String> localOnly = host.allLocalOnly()
                .filter(router -> router.schemes().contains(scheme) && mayOutrank(router.priority(), scheme))
                .map(UnsharedRouter::rule);
        return Stream.concat(shared, localOnly);
    }

    /** A router that depends on the client's address refuses the check of another route. */
    private boolean leadsToTheSameContainer(NodeRoute other, EntryPointScheme scheme) {
        return other.gone().isEmpty()
                && other.service().equals(route.service())
                && other.variant(scheme)
                        .filter(router -> !router.requirements().clientIp().matter())
                        .isPresent();
    }

    /**
     * Returns the same of the routers that do not name the host: the owner's, and those of a node that shares a pattern
     * for it.
     */
    private Stream<String> wildcardRules(EntryPointScheme scheme, HealthCheckRuleMatcher matcher) {
        return hops.routesByNode().entrySet().stream()
                .flatMap(node -> node.getValue().wildcards().stream()
                        .filter(router -> router.scheme() == scheme && mayOutrank(router.priority(), scheme))
                        .filter(router -> router.rule()
                                .filter(rule -> matcher.match(rule) != Rule.Match.NO)
                                .isPresent())
                        .filter(_ -> node.getKey().equals(owner) || sharesPattern(node.getValue())))
                .flatMap(router -> router.at(route.host()).stream())
                .map(UnsharedRouter::rule);
    }

    private boolean sharesPattern(NodeRoutes node) {
        return node.routes().stream()
                .anyMatch(other -> other.host().isPattern() && other.host().covers(probeHost));
    }

    private boolean leavesRequests(Rule rival) {
        return new Rule.All(List.of(Rule.asWritten(route.rule()), new Rule.Not(rival)))
                .examplePath(probeHost)
                .isPresent();
    }

    private boolean mayHaveNode(String range) {
        List<String> senders = Stream.concat(LOOPBACK_AND_DOCKER.stream(), hops.nodes().ofAll().stream())
                .toList();
        return AddressRange.parse(range).map(parsed -> parsed.overlaps(senders)).orElse(true);
    }

    private boolean mayOutrank(int priority, EntryPointScheme scheme) {
        return priority >= route.variant(scheme).orElseThrow().priority();
    }
}
