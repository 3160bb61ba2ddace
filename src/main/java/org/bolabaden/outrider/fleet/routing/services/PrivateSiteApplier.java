package org.bolabaden.outrider.fleet.routing.services;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.Backend;
import org.bolabaden.outrider.config.registry.PrivateClients;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.config.registry.RegistrySection;
import org.bolabaden.outrider.config.registry.Service;
import org.bolabaden.outrider.config.registry.values.HostPattern;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.config.registry.values.ServiceName;
import org.bolabaden.outrider.fleet.discovery.hops.HopChoices;
import org.bolabaden.outrider.fleet.discovery.services.DiscoveredServicesMergeResult;
import org.bolabaden.outrider.fleet.ownership.FleetExposure;
import org.bolabaden.outrider.support.names.PrivateNames;

/**
 * Keeps clients on the internet from the copies that {@link FleetExposure} withholds. Pure.
 *
 * <p>A pool cannot choose its servers by the client. So a site that also has a public copy loses its withheld ones at
 * this node, and stays public. Any other site with such a copy is limited to {@link PrivateClients}.
 */
public record PrivateSiteApplier(FleetExposure exposure, HopChoices hops) {
    public DiscoveredServicesMergeResult addTo(DiscoveredServicesMergeResult shared) {
        return new DiscoveredServicesMergeResult(
                shared.routes(), shared.unserved(), shared.refused(), addTo(shared.registry()));
    }

    public Registry addTo(Registry registry) {
        Map<ServiceName, Service> changed = new TreeMap<>();
        registry.services().values().stream()
                .filter(service -> service.section() == RegistrySection.HTTP && !service.isFollowed())
                .forEach(service -> restricted(service).ifPresent(next -> changed.put(next.name(), next)));
        if (changed.isEmpty()) {
            return registry;
        }
        Map<ServiceName, Service> all = new LinkedHashMap<>(registry.services());
        all.putAll(changed);
        int fingerprint = changed.values().stream()
                .map(service -> service.name() + " " + service.site().access().privateClients() + service.backends())
                .toList()
                .hashCode();
        return registry.with(all, Integer.toHexString(fingerprint));
    }

    private Optional<Service> restricted(Service service) {
        Set<NodeName> nodes = nodes(service);
        Set<NodeName> withheld =
                nodes.stream().filter(node -> isWithheld(service, node)).collect(Collectors.toSet());
        if (withheld.isEmpty()) {
            return Optional.empty();
        }
        // A private node that relays a request may answer it from a withheld copy.
        Predicate<NodeName> open = node -> !withheld.contains(node)
                && (service.route().isEmpty()
                        || hops.detour(node).filter(exposure::isPrivate).isEmpty());
        boolean staysPublic = !hasPrivateNames(service) && nodes.stream().anyMatch(open) && mayLeaveOut(service, open);
        return Optional.of(staysPublic ? only(service, open) : forPrivateClients(service));
    }

    /** An owner that is reached through another owner has no backend of its own. */
    private Set<NodeName> nodes(Service service) {
        return Stream.concat(
                        service.backends().stream().map(this::nodeOf),
                        service.route().stream()
                                .flatMap(route -> route.routers().stream())
                                .flatMap(router -> router.edges().keySet().stream()))
                .collect(Collectors.toSet());
    }

    private NodeName nodeOf(Backend backend) {
        return backend.local() ? exposure.self() : backend.node();
    }

    private boolean isWithheld(Service service, NodeName node) {
        return (hasPrivateNames(service) || !service.hasPublicPort())
                && hosts(service).allMatch(host -> exposure.withholds(node, host));
    }

    private static boolean hasPrivateNames(Service service) {
        return hosts(service).allMatch(PrivateNames::isPrivateName);
    }

    private static Stream<String> hosts(Service service) {
        return service.route()
                .map(route -> Stream.of(route.host().text()))
                .orElseGet(() -> service.hosts().stream().map(HostPattern::text));
    }

    /** Without the copy that has the turn, or may have it, another one would serve beside it. */
    private static boolean mayLeaveOut(Service service, Predicate<NodeName> open) {
        return service.turn()
                .map(turn -> turn.node().filter(open.negate()).isEmpty())
                .orElse(!service.copyPolicy().takesTurns());
    }

    private Service only(Service service, Predicate<NodeName> open) {
        List<Backend> backends = service.backends().stream()
                .filter(backend -> open.test(nodeOf(backend)))
                .toList();
        return service.with(backends, service.route().map(route -> route.only(open)), service.site());
    }

    private Service forPrivateClients(Service service) {
        PrivateClients clients = new PrivateClients(exposure.privateClients(), exposure.isPublic(exposure.self()));
        return service.with(service.backends(), service.route(), service.site().onlyFor(clients));
    }
}
