package org.bolabaden.outrider.health.outliers;

import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.config.registry.values.ServiceName;

/**
 * How the nodes tell each other that a copy fills up. Asking such a copy for a page would only lengthen its queue. The
 * entries stand among the healthy routes of a node's report, which reach the peers at once. They are no route's keys,
 * so earlier releases ignore them.
 *
 * @param reports the entries of each peer
 * @param own receives this node's entries; it must not block
 */
public record SaturatedBackendAnnouncements(Supplier<Map<NodeName, Set<String>>> reports, Consumer<Set<String>> own) {

    boolean isFull(NodeName node, ServiceName service) {
        return reports.get().getOrDefault(node, Set.of()).contains(entry(service));
    }

    void announce(Set<ServiceName> services) {
        own.accept(services.stream().map(SaturatedBackendAnnouncements::entry).collect(Collectors.toSet()));
    }

    private static String entry(ServiceName service) {
        return "full:" + service;
    }
}
