package org.bolabaden.outrider.core.health.outliers;

import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;

/**
 * How the nodes tell each other that a copy fills up. Asking such a copy for a page would only lengthen its queue.
 *
 * @param reported whether a peer reports its copy of a service as full
 * @param own receives the services whose copy on this node is full; it must not block
 */
public record SaturatedBackendAnnouncements(
        BiPredicate<NodeName, ServiceName> reported, Consumer<Set<ServiceName>> own) {

    boolean isFull(NodeName node, ServiceName service) {
        return reported.test(node, service);
    }

    void announce(Set<ServiceName> services) {
        own.accept(Set.copyOf(services));
    }
}
