package org.bolabaden.outrider.discovery;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.bolabaden.outrider.registry.DiscoveryRules;
import org.bolabaden.outrider.registry.NodeName;
import org.bolabaden.outrider.registry.ServiceName;

/**
 * How often healthy containers are checked through their nodes' edges when there are many. Pure.
 *
 * <p>Each such check is a handshake of TLS, some milliseconds at either end: a thousand names every two seconds would take a core of
 * each node. So there are 50 checks a second at the most for containers that have a twin. Where a name runs on one node, a verdict
 * moves no visitor: there are five a second for this node's own, and two for those of the others.
 *
 * @param least time between two checks of a backend, by its service
 */
record EdgeCheckPace(Map<ServiceName, Duration> least) {
    private static final Duration FOR_EACH_IN_A_POOL = Duration.ofMillis(20);
    private static final Duration FOR_EACH_HERE = Duration.ofMillis(200);
    private static final Duration FOR_EACH_ELSEWHERE = Duration.ofMillis(500);

    /** For these routes; one whose check services.yaml describes is checked as it says. */
    static EdgeCheckPace of(List<SharedRoute> routes, DiscoveryRules rules, NodeName self) {
        Map<Duration, Integer> sharing = routes.stream()
                .collect(Collectors.toMap(
                        route -> share(route, self), route -> route.owners().size(), Integer::sum));
        return new EdgeCheckPace(routes.stream()
                .filter(route -> rules.of(route.route().host()).check().isEmpty())
                .collect(Collectors.toUnmodifiableMap(
                        SharedRoute::name,
                        route -> share(route, self).multipliedBy(sharing.getOrDefault(share(route, self), 1)))));
    }

    private static Duration share(SharedRoute route, NodeName self) {
        if (route.owners().size() > 1) {
            return FOR_EACH_IN_A_POOL;
        }
        return route.owners().containsKey(self) ? FOR_EACH_HERE : FOR_EACH_ELSEWHERE;
    }
}
