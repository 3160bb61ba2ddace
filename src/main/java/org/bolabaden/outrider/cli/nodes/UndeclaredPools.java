package org.bolabaden.outrider.cli.nodes;

import java.util.stream.Stream;
import org.bolabaden.outrider.cli.nodes.ChangedDefault.Finding;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.OneBackendRule;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.health.sentinel.decision.ListedServers;
import org.bolabaden.outrider.core.health.sentinel.decision.SavedPrimary;

/**
 * Finds what a node serves from several copies, although neither a label nor services.yaml calls them a pool. Each copy
 * may have writes that the others lack, so only the owner can say which of them go on. Pure.
 */
final class UndeclaredPools {
    private UndeclaredPools() {}

    static Stream<Finding> of(NodeBeforeUpgrade node) {
        return Stream.concat(UnlabelledCopies.of(node), ofListedServices(node));
    }

    private static Stream<Finding> ofListedServices(NodeBeforeUpgrade node) {
        return node.registry().services().values().stream()
                .filter(service -> service.firstListed().isPresent())
                .filter(service -> isPooled(node, service))
                .map(UndeclaredPools::finding);
    }

    private static boolean isPooled(NodeBeforeUpgrade node, Service service) {
        SavedPrimary saved = node.primaries().services().get(service.name());
        return saved != null && saved.listed().filter(ListedServers::pooled).isPresent();
    }

    private static Finding finding(Service service) {
        String primary = OneBackendRule.primaryLine(
                service.firstListed().orElseThrow().first(),
                service.backends().stream().map(Backend::id).toList());
        return new Finding(
                service.name() + " sends sessions to all its backends, and services.yaml does not call them a pool.",
                "Add '%s' to the service to keep the pool, or name the backend with the data, as in '%s'."
                        .formatted(OneBackendRule.POOL_LINE, primary));
    }
}
