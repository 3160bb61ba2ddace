package org.bolabaden.outrider.discovery;

import java.time.Duration;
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

/**
 * What a node's Traefik has had lately, as one look after the other showed it. Immutable and pure.
 *
 * <p>A route is gone when two looks in a row lack it. When all of a provider's routes are missing at once, more likely Traefik
 * has just started, or has lost its way to Docker: then they count as there for ten minutes. Nobody suffers from that: the
 * checks see that a node does not answer for a name.
 *
 * @param routes those that are there, and those that went less than ten minutes ago
 * @param missed keys of those that the last look lacked for the first time
 * @param emptied providers that had routes and have none, since when
 */
record OfferHistory(List<OfferedRoute> routes, Set<String> missed, Map<String, Instant> emptied) {
    /** For how long a name that nobody serves is known. */
    static final Duration KEPT = Duration.ofMinutes(10);

    OfferHistory {
        routes = List.copyOf(routes);
        missed = Set.copyOf(missed);
        emptied = Map.copyOf(emptied);
    }

    /** What an earlier process knew. */
    static OfferHistory of(List<OfferedRoute> routes) {
        return new OfferHistory(routes, Set.of(), Map.of());
    }

    /**
     * The same after a look.
     *
     * @param offered what it found
     * @param providers those that gave Traefik any router
     */
    OfferHistory seen(List<OfferedRoute> offered, Set<String> providers, Instant now) {
        Map<String, OfferedRoute> before =
                routes.stream().collect(Collectors.toMap(OfferedRoute::key, Function.identity(), (one, same) -> one));
        Map<String, Instant> empty = new HashMap<>();
        before.values().stream()
                .filter(route -> route.gone().isEmpty() && !providers.contains(route.provider()))
                .forEach(route -> empty.put(route.provider(), emptied.getOrDefault(route.provider(), now)));
        List<OfferedRoute> next = new ArrayList<>();
        for (OfferedRoute route : offered) {
            OfferedRoute known =
                    before.remove(before.containsKey(route.key()) ? route.key() : formerKey(route, offered));
            next.add(known == null ? route : route.after(known));
        }
        Set<String> lacking = new HashSet<>();
        for (OfferedRoute route : before.values()) {
            Optional<Instant> since = Optional.ofNullable(empty.get(route.provider()));
            if (route.gone().isPresent()) {
                next.add(route);
            } else if (since.isPresent()) {
                next.add(isOver(since.get(), now) ? route.gone(since.get()) : route);
            } else if (missed.contains(route.key())) {
                next.add(route.gone(now));
            } else {
                lacking.add(route.key());
                next.add(route);
            }
        }
        next.removeIf(route -> route.gone().filter(gone -> isOver(gone, now)).isPresent());
        next.sort(Comparator.comparing(OfferedRoute::key));
        return new OfferHistory(next, lacking, empty);
    }

    /** An earlier release left the entry point's name in front of some routers. Such a route keeps its age and its excuses. */
    private String formerKey(OfferedRoute route, List<OfferedRoute> offered) {
        return routes.stream()
                .filter(old -> old.isUnderSameRule(route) && old.router().endsWith("-" + route.router()))
                .map(OfferedRoute::key)
                .filter(key -> offered.stream().noneMatch(other -> other.key().equals(key)))
                .findFirst()
                .orElse(route.key());
    }

    /** The same without those: their routers are there, and for this node alone now, so that nobody else may ask them. */
    OfferHistory without(Set<String> keys) {
        return new OfferHistory(
                routes.stream().filter(route -> !keys.contains(route.key())).toList(), missed, emptied);
    }

    /** Whether what went then is forgotten. */
    static boolean isOver(Instant gone, Instant now) {
        return !gone.plus(KEPT).isAfter(now);
    }
}
