package org.bolabaden.outrider.discovery;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.registry.EdgeScheme;
import org.bolabaden.outrider.registry.NodeName;
import org.bolabaden.outrider.registry.RouteLeg;

/**
 * Where this node's routers for other nodes' routes stand among its labels, for one host at one entry point. Pure.
 *
 * <p>They stand just below the label that they stand in for, so that a node with the container serves by it. They stand just above this
 * node's own label while its container is sick, drained or away. Either way the routes of a host keep the order that they have on one
 * host.
 *
 * @param labels this node's own routes for the host
 * @param home this node's routers for the host that stay at home
 * @param others rule and priority of all routers that may take the host, on any node
 */
record RouterPriorities(
        NodeName self,
        EdgeScheme scheme,
        List<OfferedRoute> labels,
        List<NodeOffers.HomeRouter> home,
        List<Ranked> others) {
    /** The priority of the router for hosts that no node serves. */
    static final int LAST = 1;

    /** A router's rule, empty where it names no host, and its priority. */
    record Ranked(String rule, int priority) {}

    /** Of one host, by what the nodes offer for it. */
    static RouterPriorities of(NodeName self, EdgeScheme scheme, HostOffers host) {
        List<OfferedRoute> labels = host.routesOf(self).stream()
                .filter(route -> route.leg(scheme).isPresent())
                .toList();
        List<NodeOffers.HomeRouter> home = host.homeOf(self).stream()
                .filter(router -> router.schemes().contains(scheme))
                .toList();
        List<Ranked> others = Stream.of(
                        host.allRoutes()
                                .flatMap(route ->
                                        route
                                                .leg(scheme)
                                                .map(leg -> new Ranked(route.rule(), leg.priority()))
                                                .stream()),
                        host.allHome()
                                .filter(router -> router.schemes().contains(scheme))
                                .map(router -> new Ranked(router.rule(), router.priority())),
                        host.widePriorities().stream().map(priority -> new Ranked("", priority)))
                .flatMap(Function.identity())
                .toList();
        return new RouterPriorities(self, scheme, labels, home, others);
    }

    /** Below every label of that route. */
    int below(SharedRoute shared) {
        String rule = shared.route().rule();
        int claimed = Stream.concat(shared.owners().values().stream(), shared.apart().values().stream())
                .flatMap(route -> route.leg(scheme).stream())
                .mapToInt(OfferedLeg::priority)
                .min()
                .orElse(0);
        int[] atHome = home.stream()
                .filter(router ->
                        router.rule().isEmpty() || (router.rule().equals(rule) && router.priority() >= claimed))
                .mapToInt(NodeOffers.HomeRouter::priority)
                .toArray();
        int lowest = IntStream.of(atHome).reduce(claimed, Math::min);
        boolean here = shared.isClaimedBy(self) || atHome.length > 0;
        return here ? unlessZero(lowest - 1, -1) : standingIn(lowest);
    }

    /** For a label that this node does not have: one below it, unless another route may need that place, and above the router for no host. */
    int standingIn(int priority) {
        boolean taken =
                others.stream().anyMatch(other -> other.priority() < priority && other.priority() >= priority - 2);
        return Math.max(LAST + 1, taken ? priority : priority - 1);
    }

    /**
     * Just above this node's own label, or the one that it had lately: a container that comes back shall be checked first.
     *
     * @return empty where this node has no such label, or another router stands right there
     */
    OptionalInt above(SharedRoute shared) {
        return own(shared)
                .filter(label -> !shared.apart().containsKey(self)
                        && (shared.owners().containsKey(self) || label.isOfTheSame(shared.route())))
                .flatMap(label -> label.leg(scheme))
                .filter(leg -> others.stream()
                        .filter(other -> !other.rule().equals(shared.route().rule()))
                        .flatMapToInt(other -> IntStream.of(other.priority(), Math.max(LAST + 1, other.priority())))
                        .noneMatch(
                                priority -> priority > leg.priority() && priority <= unlessZero(leg.priority() + 1, 1)))
                .map(leg -> unlessZero(leg.priority() + 1, 1))
                .map(OptionalInt::of)
                .orElse(OptionalInt.empty());
    }

    /** The router above this node's own label, where that label cares for the visitor's address. */
    Optional<RouteLeg.Guard> guard(SharedRoute shared) {
        return own(shared)
                .flatMap(label -> label.leg(scheme))
                .filter(leg -> leg.needs().terms().matter())
                .map(leg -> {
                    int priority = unlessZero(leg.highest() + 1, 1);
                    List<String> except = others.stream()
                            .filter(other -> other.priority() > leg.priority() && other.priority() <= priority)
                            .map(Ranked::rule)
                            .filter(rule -> !rule.isEmpty()
                                    && !rule.equals(shared.route().rule()))
                            .filter(rule -> home.stream()
                                    .noneMatch(router -> router.rule().equals(rule)))
                            .distinct()
                            .toList();
                    return new RouteLeg.Guard(priority, leg.needs().terms(), except);
                });
    }

    private Optional<OfferedRoute> own(SharedRoute shared) {
        return labels.stream()
                .filter(label -> label.isUnderSameRule(shared.route())
                        && (shared.isClaimedBy(self) || label.isOfTheSame(shared.route())))
                .findFirst();
    }

    /** Traefik takes 0 for "by the length of the rule". */
    private static int unlessZero(int priority, int other) {
        return priority == 0 ? other : priority;
    }
}
