package org.bolabaden.outrider.features.fleet.routing.services;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.drain.Drain;
import org.bolabaden.outrider.core.health.drain.Drains;
import org.bolabaden.outrider.features.fleet.discovery.ConfigWithDiscoveredServices;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughName;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.UnavailablePassthroughCopies;
import org.bolabaden.outrider.features.fleet.gone.GoneServicesResult;
import org.bolabaden.outrider.features.fleet.gone.RouteClaimOutcome;
import org.bolabaden.outrider.features.fleet.holders.ApplicationCopyId;
import org.bolabaden.outrider.features.fleet.holders.ApplicationId;
import org.bolabaden.outrider.features.fleet.holders.HolderOutcome;
import org.bolabaden.outrider.features.fleet.ownership.FleetExposure;
import org.bolabaden.outrider.features.fleet.ownership.HostNameOwnershipRules;
import org.bolabaden.outrider.features.fleet.ownership.RejectedHostNameClaim;
import org.bolabaden.outrider.features.fleet.ownership.RouteClaim;
import org.bolabaden.outrider.features.fleet.reports.FleetRouteClaims;

/** Adds to each shared claim what the decision has made of it. Pure. */
public final class RouteClaimOutcomes {

    private final ConfigWithDiscoveredServices discovered;
    private final HostNameOwners owners;
    private final ServicesFromOutriderLabels labelled;
    private final HolderOutcome holders;
    private final Set<String> refused;
    private final Map<String, ServiceName> routes = new HashMap<>();
    private final Map<Integer, Service> ports = new HashMap<>();
    private final Map<PassthroughName, ServiceName> passthrough = new HashMap<>();

    public RouteClaimOutcomes(
            ConfigWithDiscoveredServices discovered,
            HostNameOwners owners,
            ServicesFromOutriderLabels labelled,
            List<PassthroughService> names,
            HolderOutcome holders) {
        this.holders = holders;
        this.discovered = discovered;
        this.owners = owners;
        this.labelled = labelled;
        Set<String> served = requests(owners.ownership().served().stream().flatMap(List::stream));
        this.refused = requests(owners.ownership().refused().stream().map(RejectedHostNameClaim::claim));
        refused.removeAll(served);
        discovered
                .shared()
                .routes()
                .forEach(route ->
                        routes.put(route.route().host() + " " + route.route().rule(), route.name()));
        discovered
                .shared()
                .routes()
                .forEach(route ->
                        route.owners().forEach((node, own) -> routes.put(node + " " + own.key(), route.name())));
        labelled.configured()
                .registry()
                .services()
                .values()
                .forEach(service -> service.port().ifPresent(port -> ports.put(port, service)));
        names.forEach(
                name -> passthrough.put(name.copies().name(), name.service().name()));
    }

    private static Set<String> requests(Stream<RouteClaim> claims) {
        return claims.map(RouteClaimOutcomes::request).collect(Collectors.toCollection(HashSet::new));
    }

    private static String request(RouteClaim claim) {
        return claim.node() + " " + claim.host() + " " + claim.requests().rule();
    }

    /**
     * Returns the input from which gone names are judged.
     *
     * @param registry the registry of services.yaml
     */
    public GoneServicesResult.Input input(
            FleetRouteClaims claims,
            Registry registry,
            Drains drains,
            Set<NodeName> unanswered,
            FleetExposure exposure) {
        HostNameOwnershipRules rules =
                new HostNameOwnershipRules(registry, discovered.input().nodes());
        Set<ServiceName> taken =
                new HashSet<>(discovered.running().registry().services().keySet());
        taken.addAll(passthrough.values());
        return new GoneServicesResult.Input(
                discovered.choices().self(),
                claims.all().stream()
                        .filter(RouteClaim::isShared)
                        .map(claim -> new RouteClaimOutcome(claim, isRefused(claim), service(claim)))
                        .toList(),
                discovered.input().nodes().dead(),
                unanswered,
                (node, host) -> rules.whyNot(host, node).isPresent(),
                (node, host) -> exposure.withholds(node, host, true),
                taken,
                drains.all().stream().map(Drain::target).collect(Collectors.toSet()));
    }

    private boolean isRefused(RouteClaim claim) {
        if (claim.isPassthrough()) {
            return owners.waiting()
                            .containsKey(
                                    new UnavailablePassthroughCopies.Copy(claim.node(), PassthroughName.ofClaim(claim)))
                    || holders.refusal(claim.place(), new ApplicationCopyId(claim.node(), ApplicationId.of(claim)))
                            .isPresent();
        }
        return claim.hasHost()
                ? refused.contains(request(claim))
                : labelled.withoutPort().containsKey(claim.node() + " " + claim.id());
    }

    private Optional<ServiceName> service(RouteClaim claim) {
        String host = claim.host().text();
        return switch (claim.source()) {
            case TRAEFIK ->
                Optional.ofNullable(routes.get(claim.node() + " " + claim.id()))
                        .or(() -> Optional.ofNullable(
                                routes.get(host + " " + claim.requests().rule())));
            case OUTRIDER ->
                claim.hasHost()
                        ? labelled.configured()
                                .registry()
                                .service(new ServiceName(host))
                                .map(Service::name)
                        : Optional.ofNullable(ports.get(claim.port())).map(Service::name);
            case TCP_ROUTER, CLIENT_CERTIFICATE -> Optional.ofNullable(passthrough.get(PassthroughName.ofClaim(claim)));
        };
    }
}
