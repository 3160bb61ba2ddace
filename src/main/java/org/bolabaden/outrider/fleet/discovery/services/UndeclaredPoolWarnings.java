package org.bolabaden.outrider.fleet.discovery.services;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.fleet.ownership.UndeclaredPool;
import org.bolabaden.outrider.support.cause.Cause;
import org.bolabaden.outrider.support.cause.CauseKind;
import org.bolabaden.outrider.support.cause.Condition;
import org.bolabaden.outrider.support.observe.Event;

/**
 * The names whose clients are now balanced over copies on several nodes (a pool), though neither a label nor
 * services.yaml asks for that. A second copy of an application with data is often an error, so the operator is
 * notified once. Immutable and pure.
 *
 * @param reportedAt when each name was reported; it stays here as long as it is served, so that a copy's restart is not
 *     reported again
 */
public record UndeclaredPoolWarnings(Map<String, Instant> reportedAt) {
    private static final Duration SHOWN = Duration.ofDays(1);

    /**
     * What the containers serve at one moment.
     *
     * @param names all their host names and tcp services
     * @param pools the pools among them, by name
     */
    public record Present(Set<String> names, List<UndeclaredPool> pools) {
        /**
         * Joins the routes of Traefik's labels with the services of Outrider's own.
         *
         * @param isGone tells whether a node has said that it lacks the container of its route
         */
        public static Present of(
                List<FleetWideRoute> routes,
                BiPredicate<NodeName, NodeRoute> isGone,
                Set<String> labelled,
                List<UndeclaredPool> labelledPools) {
            Set<String> names = new HashSet<>(labelled);
            Map<String, UndeclaredPool> pools = new TreeMap<>();
            for (FleetWideRoute route : routes) {
                String host = route.route().host().text();
                names.add(host);
                // A copy that has ended stays an owner for a while, as after a move, and shares no clients. The last
                // route of a node even counts as present, since its Traefik may only have lost Docker.
                List<NodeName> running = route.owners().entrySet().stream()
                        .filter(owner -> owner.getValue().gone().isEmpty())
                        .filter(owner -> !isGone.test(owner.getKey(), owner.getValue()))
                        .map(Map.Entry::getKey)
                        .toList();
                if (running.size() > 1
                        && !route.copyPolicy().isSaid()
                        && route.listed().isEmpty()) {
                    pools.putIfAbsent(
                            host, new UndeclaredPool(route.name(), host, running, UndeclaredPool.Labels.OF_TRAEFIK));
                }
            }
            labelledPools.forEach(pool -> pools.putIfAbsent(pool.name(), pool));
            return new Present(names, List.copyOf(pools.values()));
        }
    }

    public UndeclaredPoolWarnings after(Present present, Instant now) {
        Map<String, Instant> next = new HashMap<>(reportedAt);
        next.keySet().retainAll(present.names());
        present.pools().forEach(pool -> next.putIfAbsent(pool.name(), now));
        return new UndeclaredPoolWarnings(next);
    }

    /** Returns a {@code route_pooled} event for each pool that was not reported before. */
    public Stream<Event> events(Present present) {
        return present.pools().stream()
                .filter(pool -> !reportedAt.containsKey(pool.name()))
                .map(pool -> Event.info("route_pooled")
                        .service(pool.service())
                        .reason(pool.description() + ". " + pool.remedy()));
    }

    /**
     * Returns the note in {@code outrider status} that lists the pools which began within the last day, the latest
     * first. It is information, not a fault.
     */
    public Optional<Cause> note(Present present, Instant now) {
        List<UndeclaredPool> pools = present.pools().stream()
                .filter(pool ->
                        reportedAt.getOrDefault(pool.name(), now).plus(SHOWN).isAfter(now))
                .sorted(Comparator.comparing((UndeclaredPool pool) -> reportedAt.getOrDefault(pool.name(), now))
                        .reversed())
                .toList();
        return pools.stream()
                .findFirst()
                .map(first -> new Cause(
                        CauseKind.POOL,
                        "",
                        Condition.WELL,
                        pools.size() == 1
                                ? first.name() + " is now load-balanced across nodes"
                                : first.name() + " and " + (pools.size() - 1)
                                        + " more are now load-balanced across nodes",
                        "",
                        pools.stream().map(UndeclaredPool::description).collect(Collectors.joining("; ")),
                        pools.stream().map(UndeclaredPool::remedy).distinct().collect(Collectors.joining(" ")),
                        reportedAt.getOrDefault(first.name(), now),
                        Cause.About.CONFIGURATION,
                        List.of()));
    }
}
