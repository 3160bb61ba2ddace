package org.bolabaden.outrider.discovery;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.bolabaden.outrider.registry.DiscoveryRules;
import org.bolabaden.outrider.registry.ServiceName;

/**
 * How often healthy containers are checked through their nodes' edges when there are many. Pure.
 *
 * <p>Each such check is a handshake of TLS, some milliseconds at either end: a thousand names every two seconds would take a core of
 * each node. So there are 20 checks a second at the most for names that run on one node, where a verdict moves no visitor, and 100 for
 * the others. Forty of the former and two hundred containers of the latter keep the usual interval.
 *
 * @param least time between two checks of a backend, by its service
 */
record EdgeCheckPace(Map<ServiceName, Duration> least) {
    private static final Duration FOR_EACH_ALONE = Duration.ofMillis(50);
    private static final Duration FOR_EACH_IN_A_POOL = Duration.ofMillis(10);

    /** For these routes; one whose check services.yaml describes is checked as it says. */
    static EdgeCheckPace of(List<SharedRoute> routes, DiscoveryRules rules) {
        long alone = routes.stream().filter(route -> route.owners().size() == 1).count();
        long pooled = routes.stream().mapToLong(route -> route.owners().size()).sum() - alone;
        return new EdgeCheckPace(routes.stream()
                .filter(route -> rules.of(route.route().host()).check().isEmpty())
                .collect(Collectors.toUnmodifiableMap(
                        SharedRoute::name,
                        route -> route.owners().size() == 1
                                ? FOR_EACH_ALONE.multipliedBy(alone)
                                : FOR_EACH_IN_A_POOL.multipliedBy(pooled))));
    }
}
