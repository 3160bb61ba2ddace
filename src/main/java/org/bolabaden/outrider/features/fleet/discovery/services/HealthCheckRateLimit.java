package org.bolabaden.outrider.features.fleet.discovery.services;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.DiscoveryRules;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;

/**
 * Limits how often healthy containers are checked through their nodes' edges when there are many. Pure.
 *
 * <p>Each such check is a TLS handshake, which takes some milliseconds at either end: a thousand names every two
 * seconds would take a core of each node. So containers that have a copy get at most 50 checks a second in all. If a
 * name runs on one node, a verdict moves no client: this node's own such containers get five checks a second, and
 * those of other nodes two.
 *
 * @param min the shortest time between two checks of a backend, by its service
 */
public record HealthCheckRateLimit(Map<ServiceName, Duration> min) {
    private static final Duration FOR_EACH_IN_A_POOL = Duration.ofMillis(20);
    private static final Duration FOR_EACH_HERE = Duration.ofMillis(200);
    private static final Duration FOR_EACH_ELSEWHERE = Duration.ofMillis(500);

    /**
     * Computes the minimum time between health checks for each route's backends. A route with a check in services.yaml
     * keeps the interval given there.
     */
    public static HealthCheckRateLimit of(List<FleetWideRoute> routes, DiscoveryRules rules, NodeName self) {
        Map<Duration, Integer> sharing = routes.stream()
                .collect(Collectors.toMap(
                        route -> share(route, self), route -> route.owners().size(), Integer::sum));
        return new HealthCheckRateLimit(routes.stream()
                .filter(route -> rules.of(route.route().host().text()).check().isEmpty())
                .collect(Collectors.toUnmodifiableMap(
                        FleetWideRoute::name,
                        route -> share(route, self).multipliedBy(sharing.getOrDefault(share(route, self), 1)))));
    }

    private static Duration share(FleetWideRoute route, NodeName self) {
        if (route.owners().size() > 1) {
            return FOR_EACH_IN_A_POOL;
        }
        return route.owners().containsKey(self) ? FOR_EACH_HERE : FOR_EACH_ELSEWHERE;
    }
}
