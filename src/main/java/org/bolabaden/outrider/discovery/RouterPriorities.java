package org.bolabaden.outrider.discovery;

import java.util.Comparator;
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
 * Ranks this node's routers for other nodes' routes among its labels, for one host at one entry point. Pure.
 *
 * <p>The routes of a host keep the order that they have on one host. A router that stands in for a label has that
 * label's priority. Where there is room it has one less, so that a twin which starts on this node serves at once. It
 * stands below this node's own label, and above it while the container is sick, drained or away.
 *
 * <p>There is no number between 10 and 11. So a router that has to share its number with a higher route leaves that
 * route's requests out of its rule: see {@link #except}.
 *
 * @param labels this node's own routes for the host
 */
record RouterPriorities(NodeName self, EdgeScheme scheme, List<OfferedRoute> labels, List<Rival> rivals) {

    /** Creates the ranking for one host, from the nodes' offers for it. */
    static RouterPriorities of(NodeName self, EdgeScheme scheme, HostOffers host) {
        List<OfferedRoute> labels = host.routesOf(self).stream()
                .filter(route -> route.leg(scheme).isPresent())
                .toList();
        return new RouterPriorities(self, scheme, labels, Rival.of(self, scheme, host));
    }

    /**
     * Returns the normal priority of Outrider's routers for the route. If a local container has a router for it too,
     * the priority is lower than that router's.
     */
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

    /**
     * Returns the priority for the router that Outrider writes here in place of another node's router. It is one less
     * than the original's, or the same if another route or its guard may need the lower number.
     */
    int standingIn(int priority) {
        boolean taken = priority - 1 <= PriorityScale.PATTERNS
                || rivals.stream().anyMatch(other -> other.priority() < priority && other.priority() >= priority - 2);
        return taken ? priority : priority - 1;
    }

    /**
     * Returns the priority with which Outrider's router overrides the local container's label, to send its visitors to
     * a twin. A label that the node had lately counts too, so that a container which comes back is checked before it
     * serves.
     *
     * @return empty if this node has no such label, or a router with an unknown rule has that priority
     */
    OptionalInt above(SharedRoute shared) {
        return served(shared).stream()
                .filter(label -> canRise(shared, label))
                .mapToInt(PriorityScale::above)
                .findFirst();
    }

    /**
     * Returns the rules that the route's routers must exclude, because priorities alone cannot express the order. These
     * are the rules of higher routes that may share a priority with them, and of this node's labels of equal priority,
     * whose requests two nodes would hand to and fro.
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

    /**
     * Returns the router that screens forwarded requests before the local container's router gets them; empty if the
     * container's route does not depend on the visitor's address.
     */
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

    /**
     * Returns true if an unshared router has this rule and priority. A catch-all that names the host does not count: it
     * is there for requests that no other router takes.
     */
    private boolean isKeptAtHome(String rule, int priority) {
        return rivals.contains(new Rival(rule, priority, Kind.HOME))
                && !rivals.contains(new Rival(rule, priority, Kind.WIDE));
    }

    /**
     * Returns true if a catch-all router has this priority. Traefik would then choose by chance between it and the
     * route, although the route names the host and should win.
     */
    private boolean tiesWithCatchAll(int priority) {
        return priority == PriorityScale.CATCH_ALL || rivals(Kind.WIDE).anyMatch(wide -> wide.priority() == priority);
    }

    private boolean canRise(SharedRoute shared, int from) {
        return nextAbove(shared, from)
                .allMatch(
                        other -> OfferLimits.isRule(other.rule(), shared.route().host()));
    }

    /** Returns the routers with the next higher priority, except the route's own twins. */
    private Stream<Rival> nextAbove(SharedRoute shared, int priority) {
        int next = PriorityScale.above(priority);
        boolean twinThere = claims(shared).anyMatch(claim -> claim == next);
        return rivals.stream()
                .filter(other -> other.takesRequests() && other.priority() == next)
                .filter(other ->
                        !(twinThere && other.rule().equals(shared.route().rule())));
    }

    /**
     * Returns the priority of the local container's router for the route. It is empty if there is none, or if the
     * container is no twin of the owners' containers, so that its visitors must not go there.
     */
    private Optional<Integer> served(SharedRoute shared) {
        return own(shared)
                .filter(label -> !shared.apart().containsKey(self)
                        && (shared.owners().containsKey(self) || label.isOfTheSame(shared.route())))
                .flatMap(label -> label.leg(scheme))
                .map(OfferedLeg::priority);
    }

    /**
     * Returns this node's own version of the shared route, from its containers' labels. After a router is renamed both
     * versions are known for a while, and the existing one is preferred to the removed one.
     */
    private Optional<OfferedRoute> own(SharedRoute shared) {
        return labels.stream()
                .filter(label -> label.isUnderSameRule(shared.route())
                        && (shared.isClaimedBy(self) || label.isOfTheSame(shared.route())))
                .min(Comparator.comparing(label -> label.gone().isPresent()));
    }

    private Stream<Rival> rivals(Kind kind) {
        return rivals.stream().filter(rival -> rival.kind() == kind);
    }
}
