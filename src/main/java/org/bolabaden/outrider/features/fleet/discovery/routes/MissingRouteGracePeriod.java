package org.bolabaden.outrider.features.fleet.discovery.routes;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.bolabaden.outrider.features.fleet.ownership.StoppedContainerClaimRetention;

/**
 * The routes that Traefik lacks, and that do not count as stopped yet. Immutable and pure.
 *
 * <p>A route has stopped when two readings in a row lack it. If all of a provider's routes are missing at once, Traefik
 * has more likely just started or lost its connection to Docker. They then count as present for ten minutes. That does
 * no harm, because the checks notice a node that does not answer for a name.
 *
 * @param once the keys of the routes that the last reading lacked for the first time
 * @param emptied the providers that had routes and now have none, each with the time since when
 */
public record MissingRouteGracePeriod(Set<String> once, Map<String, Instant> emptied) {

    /** The state before the first reading. */
    public static final MissingRouteGracePeriod NONE = new MissingRouteGracePeriod(Set.of(), Map.of());

    /** The routes to share after a reading, and those of them that it has missed. */
    public record Read(List<NodeRoute> routes, MissingRouteGracePeriod grace) {}

    /**
     * Compares a reading of Traefik with the last routes.
     *
     * @param providers the providers that gave Traefik any router
     */
    public Read after(
            List<NodeRoute> last,
            List<NodeRoute> found,
            Set<String> providers,
            StoppedContainerClaimRetention retention) {
        Instant now = retention.now();
        Map<String, NodeRoute> lacking =
                last.stream().collect(Collectors.toMap(NodeRoute::key, Function.identity(), (one, _) -> one));
        List<NodeRoute> next = new ArrayList<>();
        for (NodeRoute route : found) {
            NodeRoute known = lacking.remove(route.key());
            next.add(known == null ? route : route.since(known.since()));
        }
        Set<String> first = new HashSet<>();
        Map<String, Instant> empty = new HashMap<>();
        for (NodeRoute route : lacking.values()) {
            if (route.gone().isPresent()) {
                next.add(route);
            } else if (!providers.contains(route.provider())) {
                Instant since = emptied.getOrDefault(route.provider(), now);
                empty.put(route.provider(), since);
                next.add(StoppedContainerClaimRetention.isOver(since, now) ? route.gone(since) : route);
            } else if (once.contains(route.key()) && !isHeld(route, found, retention)) {
                next.add(route.gone(now));
            } else {
                first.add(route.key());
                next.add(route);
            }
        }
        next.removeIf(route ->
                route.gone().filter(gone -> !retention.keeps(route.key(), gone)).isPresent());
        next.sort(Comparator.comparing(NodeRoute::key));
        return new Read(next, new MissingRouteGracePeriod(first, empty));
    }

    private static boolean isHeld(NodeRoute route, List<NodeRoute> found, StoppedContainerClaimRetention retention) {
        return retention.held().contains(route.rule()) && found.stream().noneMatch(route::isUnderSameRule);
    }

    /**
     * Returns since when Traefik has lacked the route, even if that still counts as present; empty if Traefik has it.
     */
    public Optional<Instant> lackingSince(NodeRoute route) {
        return route.gone().or(() -> Optional.ofNullable(emptied.get(route.provider())));
    }
}
