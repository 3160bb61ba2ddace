package org.bolabaden.outrider.fleet.watch;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.fleet.discovery.services.WatchedBackend;

/** What this node tells its peers of its own copies. Each change is published. Not thread-safe. */
final class ReportedRoutes {

    private final Consumer<Set<String>> publisher;
    private final Set<String> healthy = new HashSet<>();
    private Set<String> conditions = Set.of();

    ReportedRoutes(Consumer<Set<String>> publisher) {
        this.publisher = publisher;
    }

    void health(String route, boolean well) {
        if (well ? healthy.add(route) : healthy.remove(route)) {
            publish();
        }
    }

    void keepOnly(List<WatchedBackend> copies) {
        Set<String> own = copies.stream()
                .filter(copy -> copy.backend().local())
                .map(WatchedBackend::route)
                .collect(Collectors.toSet());
        if (healthy.retainAll(own)) {
            publish();
        }
    }

    void conditions(Set<String> entries) {
        if (!conditions.equals(entries)) {
            conditions = entries;
            publish();
        }
    }

    private void publish() {
        publisher.accept(Stream.concat(healthy.stream(), conditions.stream()).collect(Collectors.toSet()));
    }
}
