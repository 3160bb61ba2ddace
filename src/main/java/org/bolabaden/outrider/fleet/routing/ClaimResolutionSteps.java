package org.bolabaden.outrider.fleet.routing;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.bolabaden.outrider.config.registry.Configuration;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.discovery.ConfigWithDiscoveredServices;
import org.bolabaden.outrider.fleet.discovery.LocalRoutes;
import org.bolabaden.outrider.fleet.discovery.TlsPassthroughDiscoveryAdapter;
import org.bolabaden.outrider.fleet.discovery.hops.HopChoices;
import org.bolabaden.outrider.fleet.discovery.hops.NodeMoves;
import org.bolabaden.outrider.fleet.discovery.passthrough.PassthroughReport;
import org.bolabaden.outrider.fleet.discovery.passthrough.PassthroughRouteClassifier;
import org.bolabaden.outrider.fleet.discovery.passthrough.PassthroughRouting;
import org.bolabaden.outrider.fleet.discovery.passthrough.UnavailablePassthroughCopies;
import org.bolabaden.outrider.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.fleet.discovery.services.DiscoveredServicesMergeResult;
import org.bolabaden.outrider.fleet.discovery.services.FleetWideRoutes;
import org.bolabaden.outrider.fleet.discovery.services.RouteServices;
import org.bolabaden.outrider.fleet.docker.services.SavedContainersFile;
import org.bolabaden.outrider.fleet.gone.GoneNotes;
import org.bolabaden.outrider.fleet.gone.GoneServices;
import org.bolabaden.outrider.fleet.gone.GoneServicesResult;
import org.bolabaden.outrider.fleet.holders.HolderOutcome;
import org.bolabaden.outrider.fleet.ownership.AbsentNodes;
import org.bolabaden.outrider.fleet.routing.reports.ConfiguredNodes;
import org.bolabaden.outrider.fleet.routing.reports.FleetRouteClaims;
import org.bolabaden.outrider.fleet.routing.services.HostNameOwners;
import org.bolabaden.outrider.fleet.routing.services.PassthroughService;
import org.bolabaden.outrider.fleet.routing.services.RouteClaimOutcomes;
import org.bolabaden.outrider.fleet.routing.services.ServicesFromOutriderLabels;
import org.bolabaden.outrider.fleet.routing.services.TurnApplier;
import org.bolabaden.outrider.health.drain.Drain;
import org.bolabaden.outrider.health.drain.DrainTarget;

/** The steps of {@link FleetRoutingCalculator} that let the claims compete, and make services of the winners. Pure. */
record ClaimResolutionSteps(
        FleetRoutingInput facts,
        PreviousRoutingState previous,
        Configuration configured,
        ConfiguredNodes nodes,
        RoutingStepCache steps) {

    private record Passed(List<PassthroughService> services) {}

    HostNameOwners owners(
            HopChoices choices, FleetRouteClaims claims, AbsentNodes nodes, GoneNotes notes, HolderOutcome holders) {
        long forgotten = claims.forgotten(facts.now());
        return steps.of(
                HostNameOwners.class,
                List.of(configured, choices.offers(), claims, nodes, forgotten, notes.missing(), holders),
                () -> HostNameOwners.of(
                        configured.registry(), choices.offers(), claims, nodes, notes, holders, facts.now()));
    }

    ServicesFromOutriderLabels labelled(
            ReportedRoutes routes, HostNameOwners owners, HolderOutcome holders, GoneNotes notes) {
        SavedContainersFile known = SavedContainersFile.binding(
                routes.containers(), previous.ports, facts.own().freePorts());
        return steps.of(
                ServicesFromOutriderLabels.class,
                List.of(configured, known, owners, holders, notes.missing()),
                () -> ServicesFromOutriderLabels.of(
                        configured, nodes.self(), known, owners.ownership(), holders, notes.stopping()));
    }

    ConfigWithDiscoveredServices state(
            ServicesFromOutriderLabels labelled,
            NodeMoves moves,
            HopChoices choices,
            HostNameOwners owners,
            LocalRoutes own,
            TurnApplier turns) {
        DiscoveredServicesMergeResult.Input input = new DiscoveredServicesMergeResult.Input(
                moves.offers(), own.containers(), choices.known(), facts.own().authorities(), turns.nodes());
        Registry registry = labelled.configured().registry();
        RouteServices services = steps.after(
                RouteServices.class,
                List.of(labelled.configured(), choices, owners, input),
                last -> new RouteServices(
                        configured.settings(),
                        registry,
                        input,
                        choices,
                        FleetWideRoutes.of(owners.routes(), owners.ownership(), registry),
                        last));
        return steps.of(ConfigWithDiscoveredServices.class, List.of(services, turns), () -> {
            DiscoveredServicesMergeResult shared = turns.addTo(
                    DiscoveredServicesMergeResult.of(configured.settings(), registry, input, choices, services),
                    labelled.names());
            return ConfigWithDiscoveredServices.of(
                    labelled.configured(), input, choices, shared, previous.state, facts.now());
        });
    }

    PassthroughRouting passthrough(
            Optional<PassthroughRouteClassifier> ownNames,
            ReportedRoutes routes,
            HostNameOwners owners,
            ServicesFromOutriderLabels labelled,
            HopChoices choices,
            HolderOutcome holders) {
        Set<DrainTarget> drained =
                facts.drains().all().stream().map(Drain::target).collect(Collectors.toSet());
        UnavailablePassthroughCopies outages = new UnavailablePassthroughCopies(
                drained,
                facts.links().dead().keySet(),
                facts.passing().portTests().silent(),
                owners.waiting(),
                holders);
        Optional<PassthroughReport> dated =
                Optional.ofNullable(routes.routes().get(nodes.self())).map(NodeRoutes::passed);
        Configuration all = labelled.configured();
        Set<String> former = facts.peers().formerNodes();
        return steps.of(
                PassthroughRouting.class,
                List.of(ownNames, dated, all, choices, facts.passing(), outages, former),
                () -> {
                    PassthroughReport ranked = dated.orElse(PassthroughReport.NONE);
                    // A host that a container has won by outrider.http is not passed through, like one of
                    // services.yaml.
                    boolean taken = ranked.claims().stream()
                            .anyMatch(route -> labelled.hasService(route.name().host()));
                    Optional<PassthroughRouteClassifier> names = taken
                            ? facts.own()
                                    .traefik()
                                    .map(reading -> TlsPassthroughDiscoveryAdapter.own(
                                            reading, all, facts.links().hops().resolved()))
                            : ownNames;
                    return PassthroughRouting.decide(
                            names,
                            ranked,
                            TlsPassthroughDiscoveryAdapter.fleet(all, choices, outages)
                                    .closedTo(former),
                            facts.passing(),
                            facts.now());
                });
    }

    List<PassthroughService> passedServices(PassthroughRouting passthrough, ConfigWithDiscoveredServices discovered) {
        Supplier<Passed> named = () -> new Passed(PassthroughService.all(
                passthrough.copies(), discovered.running().registry(), nodes.self()));
        return steps.of(Passed.class, List.of(passthrough, discovered), named).services();
    }

    GoneServicesResult gone(
            FleetRouteClaims claims,
            ConfigWithDiscoveredServices discovered,
            HostNameOwners owners,
            ServicesFromOutriderLabels labelled,
            List<PassthroughService> passed,
            GoneNotes notes,
            HolderOutcome holders) {
        Set<NodeName> unanswered = facts.peers().unanswered();
        GoneServices before = previous.gone.names().orElse(GoneServices.NONE);
        List<Object> inputs = List.of(
                claims,
                discovered,
                owners,
                labelled,
                passed,
                notes,
                holders,
                facts.drains(),
                unanswered,
                before,
                previous.gone.expired(facts.now()));
        return steps.of(
                GoneServicesResult.class,
                inputs,
                () -> GoneServicesResult.of(
                        new RouteClaimOutcomes(discovered, owners, labelled, passed, holders)
                                .input(claims, configured.registry(), facts.drains(), unanswered),
                        notes,
                        before,
                        facts.now()));
    }
}
