package org.bolabaden.outrider.features.fleet.discovery.services;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.ownership.HostNameOwnership;
import org.bolabaden.outrider.features.fleet.ownership.HostNameOwnershipRules;
import org.bolabaden.outrider.features.fleet.ownership.RejectedHostNameClaim;
import org.bolabaden.outrider.features.fleet.ownership.RouteClaim;
import org.bolabaden.outrider.support.names.ClaimedHost;

/**
 * The routes that all nodes serve: one named route for each group of copies that {@link HostNameOwnershipRules} lets
 * serve. Pure, and equal on all nodes that have the same routes.
 *
 * @param routes sorted by the names of their services
 * @param refused the claims that get no clients from other nodes
 */
public record FleetWideRoutes(List<FleetWideRoute> routes, List<RejectedHostNameClaim> refused) {

    private static final int MAX_NAME = 253;

    /**
     * Names the routes that have won their hosts.
     *
     * @param routesByClaim the route behind each claim by Traefik's labels
     * @param owners the result of the contest between both kinds of label
     * @param registry the registry of services.yaml, with the services of Outrider's own labels
     */
    public static FleetWideRoutes of(
            Map<RouteClaim, NodeRoute> routesByClaim, HostNameOwnership owners, Registry registry) {
        HostNameOwnership ownership = owners.ofTraefik();
        Map<ClaimedHost, List<RejectedHostNameClaim>> refused = ownership.refused().stream()
                .collect(Collectors.groupingBy(refusal -> refusal.claim().host()));
        Map<ClaimedHost, CopyPolicy> copyPolicies = copyPolicies(ownership);
        Set<ServiceName> taken = new HashSet<>(registry.services().keySet());
        List<FleetWideRoute> routes = new ArrayList<>();
        for (List<RouteClaim> copies : oldestFirst(ownership)) {
            ClaimedHost host = copies.getFirst().host();
            ServiceName name = name(routeOf(oldest(copies), routesByClaim), taken);
            taken.add(name);
            CopyPolicy copyPolicy = CopyPolicy.strictest(copies.stream().map(RouteClaim::copyPolicy))
                    .stricter(copyPolicies.getOrDefault(host, CopyPolicy.UNSAID));
            List<RejectedHostNameClaim> apart = apart(copies, refused.getOrDefault(host, List.of()));
            routes.add(new FleetWideRoute(
                    name,
                    byNode(copies, routesByClaim, copyPolicy.takesTurns() ? new LinkedHashMap<>() : new TreeMap<>()),
                    byNode(apart.stream().map(RejectedHostNameClaim::claim).toList(), routesByClaim, new TreeMap<>()),
                    apart.stream().anyMatch(RejectedHostNameClaim::closesOwnNode)
                            ? copies.stream().map(RouteClaim::node).toList()
                            : registry.discovery().of(host.text()).nodes(),
                    copyPolicy));
        }
        routes.sort(Comparator.comparing(FleetWideRoute::name));
        return new FleetWideRoutes(List.copyOf(routes), ownership.refused());
    }

    /** Returns each host's label for copies. The strictest label of any owner holds for all routes of the host. */
    private static Map<ClaimedHost, CopyPolicy> copyPolicies(HostNameOwnership ownership) {
        Map<ClaimedHost, CopyPolicy> copyPolicies = new HashMap<>();
        ownership.served().stream()
                .flatMap(List::stream)
                .filter(claim -> claim.copyPolicy() != CopyPolicy.ONE_PROJECT)
                .forEach(claim -> copyPolicies.merge(claim.host(), claim.copyPolicy(), CopyPolicy::stricter));
        return copyPolicies;
    }

    /** Orders the routes by age. The older route gets the shorter name, so that a new route renames no service. */
    private static List<List<RouteClaim>> oldestFirst(HostNameOwnership ownership) {
        return ownership.served().stream()
                .sorted(Comparator.comparing(FleetWideRoutes::oldest, RouteClaim.OLDEST_FIRST))
                .toList();
    }

    private static RouteClaim oldest(List<RouteClaim> copies) {
        return copies.stream().min(RouteClaim.OLDEST_FIRST).orElseThrow();
    }

    /**
     * Returns the claims of containers that have the same rule as these copies, but were refused the host name.
     * Containers on dead nodes that have been replaced are left out.
     */
    private static List<RejectedHostNameClaim> apart(List<RouteClaim> copies, List<RejectedHostNameClaim> refused) {
        return refused.stream()
                .filter(refusal -> refusal.kind() != RejectedHostNameClaim.Kind.REPLACED)
                .filter(refusal -> refusal.holder().map(copies::contains).orElse(true))
                .filter(refusal -> refusal.claim().hasRuleOf(copies.getFirst()))
                .toList();
    }

    private static Map<NodeName, NodeRoute> byNode(
            List<RouteClaim> claims, Map<RouteClaim, NodeRoute> routesByClaim, Map<NodeName, NodeRoute> into) {
        claims.forEach(claim -> into.putIfAbsent(claim.node(), routeOf(claim, routesByClaim)));
        return into;
    }

    /** Returns the route behind a claim. If the claim was split by scheme, it returns that part of the route. */
    private static NodeRoute routeOf(RouteClaim claim, Map<RouteClaim, NodeRoute> routesByClaim) {
        NodeRoute whole = routesByClaim.get(claim);
        if (whole != null) {
            return whole;
        }
        EntryPointScheme scheme =
                claim.requests().priorities().keySet().iterator().next();
        return routesByClaim.entrySet().stream()
                .filter(one -> one.getKey().host().equals(claim.host())
                        && one.getKey().at(scheme).equals(claim))
                .map(one -> one.getValue().at(scheme))
                .findFirst()
                .orElseThrow();
    }

    /** Names a route's service: by the host alone if the route takes all of it, and else by host and router. */
    private static ServiceName name(NodeRoute route, Set<ServiceName> taken) {
        if (route.whole() && !taken.contains(shortened(route.host().sample()))) {
            return shortened(route.host().sample());
        }
        String router = NodeRoute.inServiceName(route.router());
        return Optional.of(shortened(route.host().sample() + "_" + router))
                .filter(name -> !taken.contains(name))
                .orElseGet(() -> shortened(route.host().sample() + "_"
                        + Integer.toHexString(route.rule().hashCode()) + "-" + router));
    }

    private static ServiceName shortened(String name) {
        return new ServiceName(name.substring(0, Math.min(name.length(), MAX_NAME)));
    }
}
