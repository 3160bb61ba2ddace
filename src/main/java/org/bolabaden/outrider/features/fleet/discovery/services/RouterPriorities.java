package org.bolabaden.outrider.features.fleet.discovery.services;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.routes.HopRouterSettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRouteValidator;
import org.bolabaden.outrider.features.fleet.discovery.routes.OwnerRouter;
import org.bolabaden.outrider.features.fleet.discovery.services.CompetingRouter.Kind;

/**
 * Chooses the Traefik priorities of the routers that Outrider writes to forward requests to other nodes, for one host
 * name at one entry point. Pure.
 *
 * <p>Routes keep the order that they would have in a single Traefik. A hop router gets the priority of the
 * owner's router, or one less if that number is free, so that a copy which starts on this node serves at once. It ranks
 * below the local container's router, but above it while that container is unhealthy, drained or gone.
 *
 * <p>Priorities are integers, so a hop router may have to share one with a route that should outrank it. Its
 * rule then excludes that route's requests: see {@link #except}.
 *
 * @param labels this node's own routes for the host
 * @param aboveRedirect true at an entry point with a redirection, which may have the next lower priority
 */
record RouterPriorities(
        NodeName self,
        EntryPointScheme scheme,
        List<NodeRoute> labels,
        List<CompetingRouter> rivals,
        boolean aboveRedirect) {

    /**
     * Collects the routers of all nodes that compete for one host name, so that priorities can be chosen among them.
     */
    static RouterPriorities of(NodeName self, EntryPointScheme scheme, FleetRoutersForHostName host) {
        List<NodeRoute> labels = host.routesOf(self).stream()
                .filter(route -> route.variant(scheme).isPresent())
                .toList();
        return new RouterPriorities(
                self,
                scheme,
                labels,
                CompetingRouter.of(self, scheme, host),
                host.allRoutes()
                        .flatMap(route -> route.variant(scheme).stream())
                        .anyMatch(OwnerRouter::beforeRedirect));
    }

    /**
     * Returns the normal priority of Outrider's routers for the route. If a local container has a router for it too,
     * the priority is lower than that router's.
     */
    int below(FleetWideRoute route) {
        String rule = route.route().rule();
        int claimed = claimed(route);
        int[] localOnly = rivals(Kind.HOME)
                .filter(router ->
                        router.rule().isEmpty() || (router.rule().equals(rule) && router.priority() > claimed))
                .mapToInt(CompetingRouter::priority)
                .toArray();
        if (route.isClaimedBy(self) || localOnly.length > 0 || isKeptLocal(rule, claimed)) {
            return RouterPriorityArithmetic.below(IntStream.of(localOnly).reduce(claimed, Math::min));
        }
        // A one-at-a-time copy must not serve when it starts, so it is expected with the priority of the others.
        if ((route.copyPolicy().standsIn() || tiesWithCatchAll(claimed)) && canRise(route, claimed)) {
            return RouterPriorityArithmetic.above(claimed);
        }
        // A name below a pattern may have the next lower number.
        return route.route().host().isPattern() ? claimed : standingIn(claimed);
    }

    /**
     * Returns the priority for the router that Outrider writes here in place of another node's router. It is one less
     * than the original's, or the same if another route, its guard or a redirection may need the lower number.
     */
    int standingIn(int priority) {
        boolean taken = aboveRedirect
                || priority - 1 <= RouterPriorityArithmetic.PATTERNS
                || rivals.stream().anyMatch(other -> other.priority() < priority && other.priority() >= priority - 2);
        return taken ? priority : priority - 1;
    }

    /**
     * Returns the priority with which Outrider's router overrides the local container's label, to send its clients to
     * a copy. A label that the node had lately counts too, so that a container which comes back is checked before it
     * serves.
     *
     * @return empty if this node has no such label, or a router with an unknown rule has that priority
     */
    OptionalInt above(FleetWideRoute route) {
        return served(route).stream()
                .filter(label -> canRise(route, label))
                .mapToInt(RouterPriorityArithmetic::above)
                .findFirst();
    }

    /**
     * Returns the rules whose requests Outrider's routers for this route must not match, where priorities alone cannot
     * express the order. These are the rules of higher routes that may end up with the same priority, and those of
     * local containers with equal priority, whose requests two nodes would otherwise forward to each other.
     */
    List<String> except(FleetWideRoute route) {
        int claimed = claimed(route);
        int usual = below(route);
        Stream<CompetingRouter> equal =
                rivals(Kind.LABEL).filter(label -> label.priority() == claimed && usual >= claimed);
        Stream<CompetingRouter> higher = Stream.concat(
                usual > claimed ? nextAbove(route, claimed) : Stream.empty(),
                above(route).isPresent()
                        ? served(route).stream().flatMap(label -> nextAbove(route, label))
                        : Stream.empty());
        return Stream.concat(equal, higher)
                .map(CompetingRouter::rule)
                .distinct()
                .sorted()
                .toList();
    }

    /**
     * Returns the router, ranked above the local container's, that refuses requests from nodes which did not handle the
     * client's address as the route requires; empty if the route does not depend on that address.
     */
    Optional<HopRouterSettings.Guard> guard(FleetWideRoute route) {
        return own(route)
                .flatMap(label -> label.variant(scheme))
                .filter(router -> router.requirements().clientIp().matter())
                .map(ownerRouter -> {
                    int priority = RouterPriorityArithmetic.above(ownerRouter.highest());
                    List<String> except = rivals.stream()
                            .filter(other -> other.kind() != Kind.WIDE)
                            .filter(other -> other.priority() > ownerRouter.priority() && other.priority() <= priority)
                            .map(CompetingRouter::rule)
                            .filter(rule -> !rule.isEmpty()
                                    && !rule.equals(route.route().rule()))
                            .filter(rule -> rivals(Kind.HOME)
                                    .noneMatch(router -> router.rule().equals(rule)))
                            .distinct()
                            .toList();
                    return new HopRouterSettings.Guard(
                            priority, ownerRouter.requirements().clientIp(), except);
                });
    }

    /** The lowest priority that a node's label gives the route. */
    int claimed(FleetWideRoute route) {
        return claims(route).min().orElse(0);
    }

    private IntStream claims(FleetWideRoute sharedRoute) {
        return Stream.concat(sharedRoute.owners().values().stream(), sharedRoute.apart().values().stream())
                .flatMap(route -> route.variant(scheme).stream())
                .mapToInt(OwnerRouter::priority);
    }

    /**
     * Returns true if an unshared router has this rule and priority. A catch-all that names the host does not count: it
     * is there for requests that no other router takes.
     */
    private boolean isKeptLocal(String rule, int priority) {
        return rivals.contains(new CompetingRouter(rule, priority, Kind.HOME))
                && !rivals.contains(new CompetingRouter(rule, priority, Kind.WIDE));
    }

    /**
     * Returns true if a catch-all router has this priority. Traefik would then choose by chance between it and the
     * route, although the route names the host and should win.
     */
    private boolean tiesWithCatchAll(int priority) {
        return priority == RouterPriorityArithmetic.CATCH_ALL
                || rivals(Kind.WIDE).anyMatch(wide -> wide.priority() == priority);
    }

    private boolean canRise(FleetWideRoute route, int from) {
        return nextAbove(route, from)
                .allMatch(other ->
                        NodeRouteValidator.isRule(other.rule(), route.route().host()));
    }

    /** Returns the routers whose priority is one step above the given one, except those of the route's own copies. */
    private Stream<CompetingRouter> nextAbove(FleetWideRoute route, int priority) {
        int next = RouterPriorityArithmetic.above(priority);
        boolean copyThere = claims(route).anyMatch(claim -> claim == next);
        return rivals.stream()
                .filter(other -> other.takesRequests() && other.priority() == next)
                .filter(other ->
                        !(copyThere && other.rule().equals(route.route().rule())));
    }

    /**
     * Returns the priority of the local container's router for the route. It is empty if there is none, or if the
     * container is no copy of the owners' containers, so that its clients must not go there.
     */
    private Optional<Integer> served(FleetWideRoute route) {
        return own(route)
                .filter(label -> !route.apart().containsKey(self)
                        && (route.owners().containsKey(self) || label.isOfTheSame(route.route())))
                .flatMap(label -> label.variant(scheme))
                .map(OwnerRouter::priority);
    }

    /**
     * Returns this node's own version of the shared route, from its containers' labels. After a router is renamed both
     * versions are known for a while, and the existing one is preferred to the removed one.
     */
    private Optional<NodeRoute> own(FleetWideRoute route) {
        return labels.stream()
                .filter(label -> label.isUnderSameRule(route.route())
                        && (route.isClaimedBy(self) || label.isOfTheSame(route.route())))
                .min(Comparator.comparing(label -> label.gone().isPresent()));
    }

    private Stream<CompetingRouter> rivals(Kind kind) {
        return rivals.stream().filter(rival -> rival.kind() == kind);
    }
}
