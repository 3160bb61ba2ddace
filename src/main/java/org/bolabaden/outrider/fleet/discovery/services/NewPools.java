package org.bolabaden.outrider.fleet.discovery.services;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.Copies;
import org.bolabaden.outrider.config.registry.NodeName;
import org.bolabaden.outrider.support.cause.Cause;
import org.bolabaden.outrider.support.cause.Condition;
import org.bolabaden.outrider.support.observe.Event;

/**
 * The hosts whose requests are now balanced over copies on several nodes (a pool), though neither a label nor
 * services.yaml asks for that. A second copy of an application with data is often a mistake, so the operator is
 * notified once. Immutable and pure.
 *
 * @param told when each host was reported; it stays here as long as it is served, so that a twin's restart is not
 *     reported again
 */
public record NewPools(Map<String, Instant> told) {
    private static final Duration SHOWN = Duration.ofDays(1);
    private static final String REMEDY = "If the copies have data of their own, let their router's middleware set "
            + Copies.HEADER
            + " to one-at-a-time or this-node-only; if not, to pool (docs/discovery.md, \"The same container"
            + " on several nodes\"). The labels outrider.copies and outrider.enable=false work too, on a node that has discovery.docker.";

    public NewPools after(List<SharedRoute> routes, Instant now) {
        Set<String> served = routes.stream().map(route -> route.route().host()).collect(Collectors.toSet());
        Map<String, Instant> next = new HashMap<>(told);
        next.keySet().retainAll(served);
        pools(routes).forEach(pool -> next.putIfAbsent(pool.route().host(), now));
        return new NewPools(next);
    }

    /**
     * Returns a {@code route_pooled} event for each host that is balanced over several nodes without a setting that
     * asks for it, unless it was reported before.
     */
    public Stream<Event> events(List<SharedRoute> routes) {
        return pools(routes)
                .filter(pool -> !told.containsKey(pool.route().host()))
                .map(pool -> Event.info("route_pooled").service(pool.name()).reason(what(pool) + ". " + REMEDY));
    }

    /**
     * Returns the note in {@code outrider status} that lists the hosts which began to be balanced over several nodes
     * within the last day, the latest first. It is information, not a fault.
     */
    public Optional<Cause> note(List<SharedRoute> routes, Instant now) {
        List<SharedRoute> pools = pools(routes)
                .filter(pool ->
                        told.getOrDefault(pool.route().host(), now).plus(SHOWN).isAfter(now))
                .sorted(Comparator.comparing((SharedRoute pool) ->
                                told.getOrDefault(pool.route().host(), now))
                        .reversed())
                .toList();
        return pools.stream()
                .findFirst()
                .map(first -> new Cause(
                        "pool",
                        "",
                        Condition.WELL,
                        pools.size() == 1
                                ? first.route().host() + " has become a pool"
                                : first.route().host() + " and " + (pools.size() - 1) + " more have become pools",
                        "",
                        pools.stream().map(NewPools::what).collect(Collectors.joining("; ")),
                        REMEDY,
                        told.getOrDefault(first.route().host(), now),
                        new Cause.About(Optional.empty(), Optional.empty(), Optional.empty()),
                        List.of()));
    }

    /**
     * Returns one route of each host that is balanced over several nodes although neither a label nor services.yaml
     * asks for that.
     */
    private static Stream<SharedRoute> pools(List<SharedRoute> routes) {
        return routes.stream()
                .filter(route -> route.owners().size() > 1 && !route.isGone())
                .filter(route -> !route.copies().isSaid() && route.listed().isEmpty())
                .collect(Collectors.toMap(
                        route -> route.route().host(), Function.identity(), (first, _) -> first, TreeMap::new))
                .values()
                .stream();
    }

    private static String what(SharedRoute pool) {
        return "the copies on " + pool.nodes().stream().map(NodeName::value).collect(Collectors.joining(", "))
                + " share the visitors of " + pool.route().host();
    }
}
