package org.bolabaden.outrider.discovery;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.discovery.Rival.Kind;
import org.bolabaden.outrider.registry.EdgeScheme;
import org.bolabaden.outrider.registry.NodeName;
import org.bolabaden.outrider.registry.RouteLeg;

/**
 * Where this node's routers for other nodes' routes stand among its labels, for one host at one entry point. Pure.
 *
 * <p>The routes of a host keep the order that they have on one host. A router that stands in for a label has that label's priority. Where
 * there is room it has one less, so that a twin which starts on this node serves at once. It stands below this node's own label, and
 * above it while the container is sick, drained or away.
 *
 * <p>There is no number between 10 and 11. So a router that has to share its number with a higher route leaves that route's requests out
 * of its rule: see {@link #except}.
 *
 * @param labels this node's own routes for the host
 */
record RouterPriorities(NodeName self, EdgeScheme scheme, List<OfferedRoute> labels, List<Rival> rivals) {

    /** Of one host, by what the nodes offer for it. */
    static RouterPriorities of(NodeName self, EdgeScheme scheme, HostOffers host) {
        List<OfferedRoute> labels = host.routesOf(self).stream()
                .filter(route -> route.leg(scheme).isPresent())
                .toList();
        return new RouterPriorities(self, scheme, labels, Rival.of(self, scheme, host));
    }

    /** The usual priority of a route's routers: below this node's own label for it, if there is one. */
    int below(SharedRoute shared) {
        String rule = shared.route().rule();
        int claimed = claimed(shared);
        int[] atHome = rivals(Kind.HOME)
                .filter(router ->
                        router.rule().isEmpty() || (router.rule().equals(rule) && router.priority() > claimed))
                .mapToInt(Rival::priority)
                .toArray();
        if (shared.isClaimedBy(self) || atHome.length > 0 || isKeptAtHome(rule, claimed)) {
            return PriorityScale.below(IntStream.of(atHome).reduce(claimed, Math::min));
        }
        return tiesWithCatchAll(claimed) && canRise(shared, claimed)
                ? PriorityScale.above(claimed)
                : standingIn(claimed);
    }

    /** For a router that this node does not have: one below it, unless another route or its guard may need that place. */
    int standingIn(int priority) {
        boolean taken = priority - 1 <= PriorityScale.PATTERNS
                || rivals.stream().anyMatch(other -> other.priority() < priority && other.priority() >= priority - 2);
        return taken ? priority : priority - 1;
    }

    /**
     * Just above this node's own label, or the one that it had lately: a container that comes back shall be checked first.
     *
     * @return empty where this node has no such label, or a router with an unknown rule stands right there
     */
    OptionalInt above(SharedRoute shared) {
        return served(shared).stream()
                .filter(label -> canRise(shared, label))
                .mapToInt(PriorityScale::above)
                .findFirst();
    }

    /**
     * The rules of requests that the route's routers leave to others, because the numbers cannot say so. These are the higher routes that
     * they may share a number with. They are also this node's labels of equal priority: two nodes would hand their requests to and fro.
     */
    List<String> except(SharedRoute shared) {
        int claimed = claimed(shared);
        int usual = below(shared);
        Stream<Rival> equal = rivals(Kind.LABEL).filter(label -> label.priority() == claimed && usual >= claimed);
        Stream<Rival> higher = Stream.concat(
                usual > claimed ? nextAbove(shared, claimed) : Stream.empty(),
                above(shared).isPresent()
                        ? served(shared).stream().flatMap(label -> nextAbove(shared, label))
                        : Stream.empty());
        return Stream.concat(equal, higher).map(Rival::rule).distinct().sorted().toList();
    }

    /** The router above this node's own label, where that label cares for the visitor's address. */
    Optional<RouteLeg.Guard> guard(SharedRoute shared) {
        return own(shared)
                .flatMap(label -> label.leg(scheme))
                .filter(leg -> leg.needs().terms().matter())
                .map(leg -> {
                    int priority = PriorityScale.above(leg.highest());
                    List<String> except = rivals.stream()
                            .filter(other -> other.kind() != Kind.WIDE)
                            .filter(other -> other.priority() > leg.priority() && other.priority() <= priority)
                            .map(Rival::rule)
                            .filter(rule -> !rule.isEmpty()
                                    && !rule.equals(shared.route().rule()))
                            .filter(rule -> rivals(Kind.HOME)
                                    .noneMatch(router -> router.rule().equals(rule)))
                            .distinct()
                            .toList();
                    return new RouteLeg.Guard(priority, leg.needs().terms(), except);
                });
    }

    /** The lowest priority that a node's label gives the route. */
    int claimed(SharedRoute shared) {
        return claims(shared).min().orElse(0);
    }

    private IntStream claims(SharedRoute shared) {
        return Stream.concat(shared.owners().values().stream(), shared.apart().values().stream())
                .flatMap(route -> route.leg(scheme).stream())
                .mapToInt(OfferedLeg::priority);
    }

    /** A catch-all that names the host is not meant: it is there for requests that no other router takes. */
    private boolean isKeptAtHome(String rule, int priority) {
        return rivals.contains(new Rival(rule, priority, Kind.HOME))
                && !rivals.contains(new Rival(rule, priority, Kind.WIDE));
    }

    /** Traefik would choose by chance. The route names its host, so it shall have the requests. */
    private boolean tiesWithCatchAll(int priority) {
        return priority == PriorityScale.CATCH_ALL || rivals(Kind.WIDE).anyMatch(wide -> wide.priority() == priority);
    }

    private boolean canRise(SharedRoute shared, int from) {
        return nextAbove(shared, from)
                .allMatch(
                        other -> OfferLimits.isRule(other.rule(), shared.route().host()));
    }

    /** The routers with the next higher priority, but for the route's own twins. */
    private Stream<Rival> nextAbove(SharedRoute shared, int priority) {
        int next = PriorityScale.above(priority);
        boolean twinThere = claims(shared).anyMatch(claim -> claim == next);
        return rivals.stream()
                .filter(other -> other.takesRequests() && other.priority() == next)
                .filter(other ->
                        !(twinThere && other.rule().equals(shared.route().rule())));
    }

    /** The priority of this node's label, if its visitors may go to the route's other owners. */
    private Optional<Integer> served(SharedRoute shared) {
        return own(shared)
                .filter(label -> !shared.apart().containsKey(self)
                        && (shared.owners().containsKey(self) || label.isOfTheSame(shared.route())))
                .flatMap(label -> label.leg(scheme))
                .map(OfferedLeg::priority);
    }

    private Optional<OfferedRoute> own(SharedRoute shared) {
        return labels.stream()
                .filter(label -> label.isUnderSameRule(shared.route())
                        && (shared.isClaimedBy(self) || label.isOfTheSame(shared.route())))
                .findFirst();
    }

    private Stream<Rival> rivals(Kind kind) {
        return rivals.stream().filter(rival -> rival.kind() == kind);
    }
}
