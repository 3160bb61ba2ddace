package org.bolabaden.outrider.fleet.containerhealth;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.fleet.discovery.services.DiscoveredBackend;

/** What this node tells its peers of its own copies. Each change is published. Not thread-safe. */
final class LocalRouteHealthPublisher {

    private final Consumer<Set<String>> publisher;
    private final Set<String> healthy = new HashSet<>();
    private final Set<String> closed = new HashSet<>();
    private Set<String> unreadyReasons = Set.of();

    LocalRouteHealthPublisher(Consumer<Set<String>> publisher) {
        this.publisher = publisher;
    }

    void health(String route, boolean isHealthy) {
        if (isHealthy ? healthy.add(route) : healthy.remove(route)) {
            publish();
        }
    }

    /**
     * Returns the entry for a route that no check may ask, and whose container takes no connections. Only its own node
     * can see that.
     */
    static String closedEntry(String route) {
        return route + " closed";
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

    void unreadyReasons(Set<String> entries) {
        if (!unreadyReasons.equals(entries)) {
            unreadyReasons = entries;
            publish();
        }
    }

    private void publish() {
        publisher.accept(Stream.of(
                        healthy.stream(),
                        closed.stream().map(LocalRouteHealthPublisher::closedEntry),
                        unreadyReasons.stream())
                .flatMap(Function.identity())
                .collect(Collectors.toSet()));
    }
}
