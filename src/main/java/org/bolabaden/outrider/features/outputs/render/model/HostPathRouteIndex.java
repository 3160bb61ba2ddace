package org.bolabaden.outrider.features.outputs.render.model;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.HostPathRoute;
import org.bolabaden.outrider.core.config.values.HostPattern;

/**
 * Finds the routes whose hosts may overlap a pattern, without comparing it with each. Two hosts overlap only if the labels
 * after the last star of one end those of the other. Not thread-safe.
 */
final class HostPathRouteIndex {

    private final List<HostPathRoute> all = new ArrayList<>();
    private final Map<String, List<Integer>> byDomain = new HashMap<>();
    private final Map<String, List<Integer>> belowDomain = new HashMap<>();

    void add(HostPathRoute route) {
        List<String> domains = domains(route.host());
        byDomain.computeIfAbsent(domains.getFirst(), _ -> new ArrayList<>()).add(all.size());
        domains.stream()
                .skip(1)
                .forEach(above -> belowDomain
                        .computeIfAbsent(above, _ -> new ArrayList<>())
                        .add(all.size()));
        all.add(route);
    }

    /** Returns them in the order in which they were added. */
    List<HostPathRoute> near(HostPattern host) {
        List<String> domains = domains(host);
        return Stream.concat(
                        domains.stream().map(domain -> byDomain.getOrDefault(domain, List.of())),
                        Stream.of(belowDomain.getOrDefault(domains.getFirst(), List.of())))
                .flatMap(List::stream)
                .sorted()
                .map(all::get)
                .toList();
    }

    /** Returns the labels after the host's last star, then each domain above them, and last the root, which is empty. */
    private static List<String> domains(HostPattern host) {
        List<String> labels = List.of(host.text().split("\\.", -1));
        int fixed = (int) labels.reversed().stream()
                .takeWhile(label -> !label.contains("*"))
                .count();
        return IntStream.rangeClosed(labels.size() - fixed, labels.size())
                .mapToObj(from -> String.join(".", labels.subList(from, labels.size())))
                .toList();
    }
}
