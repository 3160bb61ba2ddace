package org.bolabaden.outrider.features.fleet;

import jakarta.inject.Singleton;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.routes.DiscoveredRoute;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.core.config.values.HostPattern;
import org.bolabaden.outrider.core.health.drain.Drain;
import org.bolabaden.outrider.core.health.drain.DrainImpact;
import org.bolabaden.outrider.core.health.drain.DrainManager;
import org.bolabaden.outrider.core.health.drain.DrainPurpose;
import org.bolabaden.outrider.core.health.drain.DrainRefusedException;
import org.bolabaden.outrider.core.health.drain.DrainRequest;
import org.bolabaden.outrider.core.health.drain.DrainTarget;
import org.bolabaden.outrider.core.health.drain.Drains;
import org.bolabaden.outrider.core.health.drain.MaintenancePageSettings;
import org.bolabaden.outrider.core.operate.DrainFollower;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.peers.NodeReport;
import org.bolabaden.outrider.features.fleet.peers.PeerReportTracker;
import org.bolabaden.outrider.features.fleet.reports.ContainerNamesByService;
import org.bolabaden.outrider.features.fleet.routing.CurrentRouting;

/**
 * Closes a site that an operator drains by its name: every service at its host, and at its container's name with or without www, and its container's TCP ports.
 */
@Singleton
record SiteDrain(
        RunningConfiguration configuration,
        DrainManager drainManager,
        CurrentRouting currentRouting,
        PeerReportTracker peerTracker) {
    /** Returns how the site that the target names is closed; empty if it is none for which Outrider writes a proxy's file. */
    Optional<DrainFollower.SiteClosing> of(DrainTarget target, Consumer<String> warnings) {
        if (!(target instanceof DrainTarget.OfService named)) {
            return Optional.empty();
        }
        Optional<Service> service = configuration.services().service(named.service());
        if (service.isEmpty()) {
            warnings.accept(target + " is served by TLS passthrough, so its last copy keeps serving; stop its"
                    + " container to take the site offline");
        }
        return service.filter(site -> site.section() == RegistrySection.HTTP && hasEdgeFile(configuration.settings()))
                .map(site -> (request, input, told) -> close(site, request, input, told));
    }

    private static boolean hasEdgeFile(NodeSettings settings) {
        return settings.templates().stream()
                .map(Template::kind)
                .anyMatch(Set.of("builtin:traefik-http", "builtin:haproxy-http")::contains);
    }

    /**
     * Returns the drain of the site itself. A failed release closes only the route of its own container.
     *
     * @param warnings is told the other hosts by which clients still reach the container
     * @throws DrainRefusedException if the site serves, and the request has neither a message nor force
     */
    private Drain close(Service site, DrainRequest request, DrainImpact.Input input, Consumer<String> warnings)
            throws DrainRefusedException {
        if (request.purpose().failedRelease().isPresent()) {
            return drainManager.closeSite(
                    site.name(),
                    request,
                    MaintenancePageSettings.of(site, site.name(), Optional.empty())
                            .ofOneRoute());
        }
        Set<String> hosts = closedHosts(site);
        List<Service> closing = configuration.services().services().values().stream()
                .filter(service -> service.equals(site) || hosts(service).anyMatch(hosts::contains))
                .toList();
        if (request.message().isEmpty()) {
            for (Service service : closing) {
                drainManager.refuseIfLast(new DrainTarget.OfService(service.name()), request, input);
            }
        }
        closing.stream()
                .filter(other -> !other.name().equals(site.name()))
                .forEach(other -> close(site, other, request));
        Drain drain = close(site, site, request);
        List<Service> neighbours = closing.stream()
                .flatMap(service -> ofSameContainer(service).stream())
                .distinct()
                .toList();
        closePorts(site, neighbours, request, input);
        Drains inForce = drainManager.inForce();
        neighbours.stream()
                .filter(other -> other.section() == RegistrySection.TCP
                        ? inForce.of(new DrainTarget.OfService(other.name()))
                                .filter(Drain::forced)
                                .isEmpty()
                        : !inForce.closures().containsKey(other.name()))
                .map(Service::name)
                .forEach(other -> warnings.accept(other
                        + " leads to the same container, and stays open;"
                        + " drain it too to keep all clients out"));
        currentRouting.decision().planned().passthrough().stream()
                .filter(passthrough -> hosts.stream().anyMatch(passthrough::isCalled))
                .forEach(passthrough -> warnings.accept("the TCP router of "
                        + passthrough.service().name() + " stays open; stop its container to close it"));
        if (currentRouting.decision().hasBridgedTraefik()
                && closing.stream()
                        .flatMap(service -> service.backends().stream())
                        .map(Backend::id)
                        .anyMatch(input.up())) {
            warnings.accept(
                    "Traefik is not in the host's network, so its running requests and streams cannot be counted; stop the site's containers to end them");
        }
        return drain;
    }

    /** Drains the tcp services of the site's containers, but for those that an operator has drained by their name. */
    private void closePorts(Service site, List<Service> neighbours, DrainRequest request, DrainImpact.Input input)
            throws DrainRefusedException {
        DrainPurpose purpose = DrainPurpose.ofPort(site.name().value());
        for (Service port : neighbours) {
            DrainTarget target = new DrainTarget.OfService(port.name());
            if (port.section() == RegistrySection.TCP
                    && drainManager
                            .inForce()
                            .of(target)
                            .map(Drain::purpose)
                            .orElse(purpose)
                            .equals(purpose)) {
                drainManager.add(
                        target,
                        new DrainRequest(
                                Optional.empty(), request.time(), true, false, Optional.empty(), false, purpose),
                        input);
            }
        }
    }

    private Set<String> closedHosts(Service site) {
        return Stream.concat(Stream.of(site), ofSameContainer(site).stream())
                .flatMap(SiteDrain::hosts)
                .filter(host -> hosts(site).anyMatch(own -> MaintenancePageSettings.isOneSite(own, host)))
                .collect(Collectors.toSet());
    }

    private static Stream<String> hosts(Service service) {
        return service.section() != RegistrySection.HTTP
                ? Stream.empty()
                : service.route()
                        .map(route -> Stream.of(route.host().text()))
                        .orElseGet(() -> service.hosts().stream().map(HostPattern::text));
    }

    private Drain close(Service site, Service service, DrainRequest request) {
        return drainManager.closeSite(
                service.name(), request, MaintenancePageSettings.of(service, site.name(), request.message()));
    }

    /** Returns the services that share a container with that one, or a service in an owner's Traefik. */
    private List<Service> ofSameContainer(Service service) {
        CurrentRouting view = currentRouting;
        Set<String> rules = new HashSet<>();
        Stream.concat(view.own().stream(), view.reported().values().stream()).forEach(node -> {
            Set<String> behind = node.routes().stream()
                    .filter(route -> service.route()
                            .filter(own -> own.rule().equals(route.rule()))
                            .isPresent())
                    .map(NodeRoute::service)
                    .collect(Collectors.toSet());
            node.routes().stream()
                    .filter(route -> behind.contains(route.service()))
                    .forEach(route -> rules.add(route.rule()));
        });
        List<ContainerNamesByService> nodes = Stream.concat(
                        Stream.of(view.serviceContainers()),
                        peerTracker.fleet().all().stream()
                                .flatMap(peer -> peer.lastReport().stream())
                                .map(NodeReport::containerNames))
                .toList();
        return configuration.services().services().values().stream()
                .filter(other -> other.route()
                                .map(DiscoveredRoute::rule)
                                .filter(rules::contains)
                                .isPresent()
                        || nodes.stream()
                                .anyMatch(node ->
                                        !Collections.disjoint(node.behind(service.name()), node.behind(other.name()))))
                .toList();
    }
}
