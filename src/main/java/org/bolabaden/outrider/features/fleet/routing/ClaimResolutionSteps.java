package org.bolabaden.outrider.features.fleet.routing;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.DiscoveryRules;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.drain.Drain;
import org.bolabaden.outrider.core.health.drain.DrainTarget;
import org.bolabaden.outrider.features.fleet.discovery.ConfigWithDiscoveredServices;
import org.bolabaden.outrider.features.fleet.discovery.LocalRoutes;
import org.bolabaden.outrider.features.fleet.discovery.TlsPassthroughDiscoveryAdapter;
import org.bolabaden.outrider.features.fleet.discovery.hops.HopChoices;
import org.bolabaden.outrider.features.fleet.discovery.hops.NodeMoves;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughReport;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughRouteClassifier;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughRouting;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.UnavailablePassthroughCopies;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.discovery.services.DiscoveredServicesMergeResult;
import org.bolabaden.outrider.features.fleet.discovery.services.FleetWideRoutes;
import org.bolabaden.outrider.features.fleet.discovery.services.RouteServices;
import org.bolabaden.outrider.features.fleet.discovery.services.StricterEntryPoint;
import org.bolabaden.outrider.features.fleet.docker.services.SavedContainersFile;
import org.bolabaden.outrider.features.fleet.gone.GoneNotes;
import org.bolabaden.outrider.features.fleet.gone.GoneServices;
import org.bolabaden.outrider.features.fleet.gone.GoneServicesResult;
import org.bolabaden.outrider.features.fleet.holders.HolderOutcome;
import org.bolabaden.outrider.features.fleet.ownership.AbsentNodes;
import org.bolabaden.outrider.features.fleet.ownership.FleetExposure;
import org.bolabaden.outrider.features.fleet.reports.ConfiguredNodes;
import org.bolabaden.outrider.features.fleet.reports.FleetRouteClaims;
import org.bolabaden.outrider.features.fleet.routing.services.HostNameOwners;
import org.bolabaden.outrider.features.fleet.routing.services.PassthroughService;
import org.bolabaden.outrider.features.fleet.routing.services.PrivateSiteApplier;
import org.bolabaden.outrider.features.fleet.routing.services.RouteClaimOutcomes;
import org.bolabaden.outrider.features.fleet.routing.services.ServicesFromOutriderLabels;
import org.bolabaden.outrider.features.fleet.routing.services.TurnApplier;

/** The steps of {@link FleetRoutingCalculator} that let the claims compete, and make services of the winners. Pure. */
record ClaimResolutionSteps(
        FleetRoutingInput input,
        PreviousRoutingState previous,
        Configuration configured,
        ConfiguredNodes nodes,
        FleetExposure exposure,
        RoutingStepCache steps) {

    private record PassthroughServices(List<PassthroughService> services) {}

    HostNameOwners owners(
            HopChoices choices, FleetRouteClaims claims, AbsentNodes nodes, GoneNotes notes, HolderOutcome holders) {
        long forgotten = claims.forgotten(input.now());
        return steps.of(
                HostNameOwners.class,
                List.of(configured, choices.routesByNode(), claims, nodes, forgotten, notes.byNode(), holders),
                () -> HostNameOwners.of(
                        configured.registry(), choices.routesByNode(), claims, nodes, notes, holders, input.now()));
    }

    ServicesFromOutriderLabels labelled(
            ReportedRoutes routes, HostNameOwners owners, HolderOutcome holders, GoneNotes notes) {
        SavedContainersFile known = SavedContainersFile.binding(
                routes.containers(), previous.ports, input.own().freePorts());
        return steps.of(
                ServicesFromOutriderLabels.class,
                List.of(configured, known, owners, holders, notes.byNode()),
                () -> ServicesFromOutriderLabels.of(
                        configured, nodes.self(), known, owners.ownership(), holders, notes.stopping()));
    }

    ConfigWithDiscoveredServices discovered(
            ServicesFromOutriderLabels labelled,
            NodeMoves moves,
            HopChoices choices,
            HostNameOwners owners,
            LocalRoutes own,
            TurnApplier turnApplier) {
        DiscoveredServicesMergeResult.Input mergeInput = new DiscoveredServicesMergeResult.Input(
                moves.routesByNode(),
                own.containers(),
                choices.probes(),
                input.own().caCertificates(),
                turnApplier.nodes());
        Registry registry = labelled.configured().registry();
        RouteServices services = steps.after(
                RouteServices.class,
                List.of(labelled.configured(), choices, owners, mergeInput),
                last -> new RouteServices(
                        configured.settings(),
                        registry,
                        mergeInput,
                        choices,
                        FleetWideRoutes.of(owners.routes(), owners.ownership(), registry),
                        last));
        return steps.of(ConfigWithDiscoveredServices.class, List.of(services, turnApplier, exposure), () -> {
            DiscoveredServicesMergeResult shared = turnApplier.addTo(
                    DiscoveredServicesMergeResult.of(configured.settings(), registry, mergeInput, choices, services),
                    labelled.names());
            Registry open = new PrivateSiteApplier(exposure, choices, shared.refused()).addTo(shared.registry());
            Registry entered =
                    new StricterEntryPoint(choices.routesByNode(), turnApplier.nodes(), exposure).addTo(open);
            return ConfigWithDiscoveredServices.of(
                    labelled.configured(),
                    mergeInput,
                    choices,
                    new DiscoveredServicesMergeResult(shared.routes(), shared.unserved(), shared.refused(), entered),
                    previous.state,
                    input.now());
        });
    }

    PassthroughRouting passthrough(
            Optional<PassthroughRouteClassifier> classifier,
            DiscoveryRules rules,
            ReportedRoutes routes,
            HostNameOwners owners,
            ServicesFromOutriderLabels labelled,
            HopChoices choices,
            HolderOutcome holders) {
        Set<DrainTarget> drained =
                input.drains().all().stream().map(Drain::target).collect(Collectors.toSet());
        UnavailablePassthroughCopies outages = new UnavailablePassthroughCopies(
                drained,
                input.connectivity().dead().keySet(),
                input.passthrough().portTests().silent(),
                owners.waiting(),
                holders);
        Optional<PassthroughReport> dated =
                Optional.ofNullable(routes.routes().get(nodes.self())).map(NodeRoutes::passthrough);
        Configuration all = labelled.configured();
        Set<String> former = input.peers().formerNodes();
        return steps.of(
                PassthroughRouting.class,
                List.of(classifier, rules, dated, all, choices, input.passthrough(), outages, former, exposure),
                () -> {
                    PassthroughReport ranked = dated.orElse(PassthroughReport.NONE);
                    // A host that a container has won by outrider.http is not passed through, like one of
                    // services.yaml.
                    boolean taken = ranked.claims().stream()
                            .anyMatch(route -> labelled.hasService(route.name().host()));
                    Optional<PassthroughRouteClassifier> ownClassifier = taken
                            ? input.own()
                                    .traefik()
                                    .map(poll -> TlsPassthroughDiscoveryAdapter.classifier(
                                            poll,
                                            new Configuration(
                                                    all.settings(),
                                                    all.registry().with(rules),
                                                    all.at()),
                                            input.connectivity().hops().resolved()))
                            : classifier;
                    return PassthroughRouting.decide(
                            ownClassifier,
                            ranked,
                            TlsPassthroughDiscoveryAdapter.peers(all, choices, outages)
                                    .closedTo(former)
                                    .with(exposure, rules),
                            input.passthrough(),
                            input.now());
                });
    }

    List<PassthroughService> passthroughServices(
            PassthroughRouting passthrough, ConfigWithDiscoveredServices discovered, HolderOutcome holders) {
        Supplier<PassthroughServices> named = () -> new PassthroughServices(PassthroughService.all(
                passthrough.copies(), discovered.running().registry(), nodes.self(), holders));
        return steps.of(PassthroughServices.class, List.of(passthrough, discovered, holders), named)
                .services();
    }

    GoneServicesResult gone(
            FleetRouteClaims claims,
            ConfigWithDiscoveredServices discovered,
            HostNameOwners owners,
            ServicesFromOutriderLabels labelled,
            List<PassthroughService> passthrough,
            GoneNotes notes,
            HolderOutcome holders) {
        Set<NodeName> unanswered = input.peers().unanswered();
        GoneServices before = previous.gone.names().orElse(GoneServices.NONE);
        List<Object> inputs = List.of(
                claims,
                discovered,
                owners,
                labelled,
                passthrough,
                notes,
                holders,
                exposure,
                input.drains(),
                unanswered,
                before,
                previous.gone.expired(input.now()));
        return steps.of(
                GoneServicesResult.class,
                inputs,
                () -> GoneServicesResult.of(
                        new RouteClaimOutcomes(discovered, owners, labelled, passthrough, holders)
                                .input(claims, configured.registry(), input.drains(), unanswered, exposure),
                        notes,
                        before,
                        input.now()));
    }
}
