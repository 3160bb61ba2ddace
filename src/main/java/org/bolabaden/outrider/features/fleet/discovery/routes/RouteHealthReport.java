package org.bolabaden.outrider.features.fleet.discovery.routes;

import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.features.fleet.docker.ContainerConditions;

/**
 * What only a node itself can see of its copies, and tells its peers at once. A route is named by its
 * {@link NodeRoute#key}. Immutable.
 *
 * @param healthy the routes whose containers it checks and finds healthy
 * @param closed the routes that no check may ask, and whose containers take no connections
 * @param unready the routes whose copies would fail some clients
 * @param full the services whose copies have no room for another node's clients
 */
public record RouteHealthReport(
        Set<String> healthy,
        Set<String> closed,
        Set<Unready> unready,
        Set<ServiceName> full,
        ContainerConditions containers) {
    public static final RouteHealthReport NONE = ofChecks(Set.of(), Set.of(), Set.of());

    /** A route, and why its copy is unready. */
    public record Unready(String route, CopyUnreadyReason reason) {}

    public RouteHealthReport {
        healthy = Set.copyOf(healthy);
        closed = Set.copyOf(closed);
        unready = Set.copyOf(unready);
        full = Set.copyOf(full);
    }

    /** Returns a report with only what the health checks find. */
    public static RouteHealthReport ofChecks(Set<String> healthy, Set<String> closed, Set<Unready> unready) {
        return new RouteHealthReport(healthy, closed, unready, Set.of(), ContainerConditions.NONE);
    }

    /** Returns why the route's copy is unready. Of several reasons, the one that is declared first counts. */
    public Optional<CopyUnreadyReason> unreadyReason(String route) {
        return unready.isEmpty()
                ? Optional.empty()
                : Stream.of(CopyUnreadyReason.values())
                        .filter(reason -> unready.contains(new Unready(route, reason)))
                        .findFirst();
    }

    public RouteHealthReport with(Set<ServiceName> fullNow, ContainerConditions containersNow) {
        return new RouteHealthReport(healthy, closed, unready, fullNow, containersNow);
    }

    /** Returns the report without what it says of the routes for those hosts. */
    public RouteHealthReport withoutRoutesFor(Set<String> hosts) {
        return hosts.isEmpty()
                ? this
                : new RouteHealthReport(
                        without(hosts, healthy, Function.identity()),
                        without(hosts, closed, Function.identity()),
                        without(hosts, unready, Unready::route),
                        full,
                        containers);
    }

    private static <T> Set<T> without(Set<String> hosts, Set<T> all, Function<T, String> route) {
        return all.stream()
                .filter(one -> !hosts.contains(NodeRoute.hostOf(route.apply(one))))
                .collect(Collectors.toUnmodifiableSet());
    }
}
