package org.bolabaden.outrider.discovery;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.registry.DiscoveredRoute;
import org.bolabaden.outrider.registry.NodeName;

/**
 * Where a node's routers that send requests to other nodes stand among those of its labels. Pure.
 *
 * <p>They stand below the labels, so that a node with a container serves by it, and above them while that container is sick,
 * drained or away. Either way no other route of the host loses a request to them.
 *
 * @param self this node
 * @param labels what it offers to the others
 * @param home what it has for itself
 */
record RouterPriorities(NodeName self, List<OfferedRoute> labels, List<NodeOffers.HomeRouter> home) {
    // The priority of the router for hosts that nobody serves.
    private static final int LAST = 1;

    /** On a node that says that of its Traefik; empty: nothing yet. */
    static RouterPriorities on(NodeName self, Optional<NodeOffers> own) {
        return new RouterPriorities(
                self,
                own.map(NodeOffers::routes).orElse(List.of()),
                own.map(NodeOffers::home).orElse(List.of()));
    }

    /** The same, for the routes of that host alone. */
    RouterPriorities at(String host) {
        return new RouterPriorities(
                self,
                labels.stream().filter(label -> label.host().equals(host)).toList(),
                home.stream().filter(router -> router.host().equals(host)).toList());
    }

    /** Below every label's. A node that has none still comes before its own router for hosts that nobody serves. */
    int below(SharedRoute shared) {
        boolean here = shared.owners().containsKey(self)
                || shared.apart().containsKey(self)
                || atHome(shared).findAny().isPresent();
        int lowest = IntStream.concat(
                        Stream.concat(shared.owners().values().stream(), shared.apart().values().stream())
                                .mapToInt(OfferedRoute::priority),
                        atHome(shared))
                .min()
                .orElse(0);
        return here ? unlessZero(lowest - 1, -1) : Math.max(LAST + 1, lowest - 1);
    }

    /**
     * Just above this node's own label, or the one that it had lately: a container that comes back shall be checked first.
     *
     * @param all what the nodes share, this one among it
     * @return empty: it has none, or another router for the host stands right there
     */
    OptionalInt above(SharedRoute shared, List<SharedRoute> all) {
        return labels.stream()
                .filter(label -> label.isUnderSameRule(shared.route())
                        && !shared.apart().containsKey(self)
                        && (shared.owners().containsKey(self) || label.isOfTheSame(shared.route())))
                .findFirst()
                .map(label -> above(label, shared, all))
                .orElse(OptionalInt.empty());
    }

    private OptionalInt above(OfferedRoute own, SharedRoute shared, List<SharedRoute> all) {
        int above = unlessZero(own.priority() + 1, 1);
        IntStream others = all.stream()
                .filter(other -> !other.name().equals(shared.name())
                        && other.route().host().equals(own.host()))
                .flatMapToInt(this::here);
        boolean taken = IntStream.concat(others, atHome(shared))
                .anyMatch(priority -> priority > own.priority() && priority <= above);
        return taken ? OptionalInt.empty() : OptionalInt.of(above);
    }

    /** What this node's own label lets in, if it has a list of addresses, and a place above it. */
    Optional<DiscoveredRoute.Guard> guard(SharedRoute shared) {
        return labels.stream()
                .filter(label -> label.isUnderSameRule(shared.route())
                        && !label.allowed().isEmpty())
                .findFirst()
                .map(label -> new DiscoveredRoute.Guard(unlessZero(label.priority() + 1, 1), label.allowed()));
    }

    /** The priorities that a route may have on this node: its label's, and that of our routers for it. */
    private IntStream here(SharedRoute route) {
        IntStream own = Stream.of(route.owners(), route.apart())
                .flatMap(nodes -> Optional.ofNullable(nodes.get(self)).stream())
                .mapToInt(OfferedRoute::priority);
        return IntStream.concat(own, IntStream.of(below(route)));
    }

    private IntStream atHome(SharedRoute shared) {
        return home.stream()
                .filter(router -> router.host().equals(shared.route().host()))
                .mapToInt(NodeOffers.HomeRouter::priority);
    }

    /** 0 is Traefik's "by the length of the rule". */
    private static int unlessZero(int priority, int other) {
        return priority == 0 ? other : priority;
    }
}
