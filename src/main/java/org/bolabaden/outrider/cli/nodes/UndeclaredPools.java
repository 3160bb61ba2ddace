package org.bolabaden.outrider.cli.nodes;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.nodes.ChangedDefault.Finding;
import org.bolabaden.outrider.config.registry.Backend;
import org.bolabaden.outrider.config.registry.OneBackendRule;
import org.bolabaden.outrider.config.registry.Service;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.holders.ApplicationId;
import org.bolabaden.outrider.fleet.ownership.RouteClaim;
import org.bolabaden.outrider.fleet.routing.reports.FleetRouteClaims;
import org.bolabaden.outrider.fleet.routing.saved.SavedRouting;
import org.bolabaden.outrider.health.sentinel.decision.ListedServers;
import org.bolabaden.outrider.health.sentinel.decision.SavedPrimary;

/**
 * Finds what a node serves from several copies, although neither a label nor services.yaml calls them a pool. Each copy
 * may have writes that the others lack, so only the owner can say which of them go on. Pure.
 */
final class UndeclaredPools {
    private static final String LABEL = "If the copies share their data or have none, label each"
            + " 'outrider.copies: pool' and recreate it. Otherwise merge their data, and take all but one copy down.";

    private UndeclaredPools() {}

    static Stream<Finding> of(NodeBeforeUpgrade node) {
        return Stream.concat(ofContainers(node), ofListedServices(node));
    }

    private static Stream<Finding> ofContainers(NodeBeforeUpgrade node) {
        List<RouteClaim> running = runningClaims(node.saved(), node.name());
        return running.stream()
                .filter(claim -> claim.node().equals(node.name()))
                .filter(own -> node.formerPools().contains(own.id()))
                .flatMap(own -> finding(own, pooledNodes(own, running)));
    }

    private static List<RouteClaim> runningClaims(SavedRouting saved, NodeName self) {
        return FleetRouteClaims.of(saved.routesFor(self), saved.containers().services()).all().stream()
                .filter(claim -> claim.runs() && claim.isShared())
                .filter(claim -> !saved.gone().lacks(claim.node(), claim.id()))
                .toList();
    }

    /** Where one copy is {@code single}, the others are refused already. */
    private static List<NodeName> pooledNodes(RouteClaim own, List<RouteClaim> running) {
        List<RouteClaim> copies = running.stream()
                .filter(other -> !other.node().equals(own.node()) && isCopy(own, other))
                .toList();
        return copies.stream().anyMatch(copy -> copy.copyPolicy().isSingle())
                ? List.of()
                : copies.stream().map(RouteClaim::node).distinct().toList();
    }

    /** Any container stands in for a passthrough name, whatever its router is called. */
    private static boolean isCopy(RouteClaim own, RouteClaim other) {
        return own.place().equals(other.place())
                && (own.isPassthrough()
                        || (ApplicationId.of(own).equals(ApplicationId.of(other))
                                && own.access().letsInLike(other.access())));
    }

    private static Stream<Finding> finding(RouteClaim own, List<NodeName> others) {
        String name = own.hasHost() ? own.host().text() : own.requester().name();
        String change =
                "%s on %s has no label outrider.copies, and shares its clients with %s. Only one copy would get them."
                        .formatted(
                                name,
                                own.node(),
                                others.stream().map(NodeName::value).collect(Collectors.joining(", ")));
        return others.isEmpty() ? Stream.empty() : Stream.of(new Finding(change, LABEL));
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
