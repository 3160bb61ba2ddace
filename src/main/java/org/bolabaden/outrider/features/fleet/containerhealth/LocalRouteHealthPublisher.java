package org.bolabaden.outrider.features.fleet.containerhealth;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.bolabaden.outrider.features.fleet.discovery.routes.RouteHealthReport;
import org.bolabaden.outrider.features.fleet.discovery.services.DiscoveredBackend;

/** What this node tells its peers of its own copies. Each change is published. Not thread-safe. */
final class LocalRouteHealthPublisher {

    private final Consumer<RouteHealthReport> publisher;
    private final Set<String> healthy = new HashSet<>();
    private final Set<String> closed = new HashSet<>();
    private Set<RouteHealthReport.Unready> unreadyReasons = Set.of();

    LocalRouteHealthPublisher(Consumer<RouteHealthReport> publisher) {
        this.publisher = publisher;
    }

    void health(String route, boolean isHealthy) {
        if (isHealthy ? healthy.add(route) : healthy.remove(route)) {
            publish();
        }
    }

    void closed(String route, boolean dead) {
        if (dead ? closed.add(route) : closed.remove(route)) {
            publish();
        }
    }

    void keepOnly(List<DiscoveredBackend> copies) {
        Set<String> own = copies.stream()
                .filter(copy -> copy.backend().local())
                .map(DiscoveredBackend::route)
                .collect(Collectors.toSet());
        boolean dropped = closed.retainAll(own);
        if (healthy.retainAll(own) || dropped) {
            publish();
        }
    }

    void unreadyReasons(Set<RouteHealthReport.Unready> reasons) {
        if (!unreadyReasons.equals(reasons)) {
            unreadyReasons = reasons;
            publish();
        }
    }

    private void publish() {
        publisher.accept(RouteHealthReport.ofChecks(healthy, closed, unreadyReasons));
    }
}
