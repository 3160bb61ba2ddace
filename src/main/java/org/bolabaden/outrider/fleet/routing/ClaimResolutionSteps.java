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
import org.bolabaden.outrider.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.fleet.discovery.hops.HopChoices;
import org.bolabaden.outrider.fleet.discovery.hops.NodeMoves;
import org.bolabaden.outrider.fleet.discovery.passthrough.PassthroughRouteClassifier;
import org.bolabaden.outrider.fleet.discovery.passthrough.PassthroughReport;
import org.bolabaden.outrider.fleet.discovery.passthrough.PassthroughRouting;
import org.bolabaden.outrider.fleet.discovery.passthrough.UnavailablePassthroughCopies;
import org.bolabaden.outrider.fleet.discovery.services.DiscoveredServicesMergeResult;
import org.bolabaden.outrider.fleet.discovery.services.FleetWideRoutes;
import org.bolabaden.outrider.fleet.discovery.services.RouteServices;
import org.bolabaden.outrider.fleet.docker.services.SavedContainersFile;
import org.bolabaden.outrider.fleet.holders.HolderOutcome;
import org.bolabaden.outrider.fleet.gone.GoneNotes;
import org.bolabaden.outrider.fleet.gone.GoneServicesResult;
import org.bolabaden.outrider.fleet.gone.GoneServices;
import org.bolabaden.outrider.fleet.ownership.AbsentNodes;
import org.bolabaden.outrider.fleet.routing.reports.ConfiguredNodes;
import org.bolabaden.outrider.fleet.routing.reports.FleetRouteClaims;
import org.bolabaden.outrider.fleet.routing.services.TurnApplier;
import org.bolabaden.outrider.fleet.routing.services.HostNameOwners;
import org.bolabaden.outrider.fleet.routing.services.PassthroughService;
import org.bolabaden.outrider.fleet.routing.services.RouteClaimOutcomes;
import org.bolabaden.outrider.fleet.routing.services.ServicesFromOutriderLabels;
import org.bolabaden.outrider.health.drain.Drain;
import org.bolabaden.outrider.health.drain.DrainTarget;

/** The steps of {@link FleetRoutingCalculator} that let the claims compete, and make services of the winners. Pure. */
record ClaimResolutionSteps(
        FleetRoutingInput facts,
        PreviousRoutingState memory,
        Configuration files,
        ConfiguredNodes members,
        RoutingStepCache steps) {

    private record Passed(List<PassthroughService> services) {}

    HostNameOwners owners(
            HopChoices choices,
            FleetRouteClaims claims,
            AbsentNodes nodes,
            GoneNotes ledger,
            HolderOutcome holdings) {
        long forgotten = claims.forgotten(facts.now());
        return steps.of(
                HostNameOwners.class,
                List.of(files, choices.offers(), claims, nodes, forgotten, ledger.missing(), holdings),
                () -> HostNameOwners.of(
                        files.registry(), choices.offers(), claims, nodes, ledger, holdings, facts.now()));
    }

    ServicesFromOutriderLabels labelled(
            ReportedRoutes offers,
            HostNameOwners owners,
            HolderOutcome holdings,
            GoneNotes ledger) {
        SavedContainersFile known = SavedContainersFile.binding(
                offers.containers(), memory.ports, facts.own().freePorts());
        return steps.of(
                ServicesFromOutriderLabels.class,
                List.of(files, known, owners, holdings, ledger.missing()),
                () -> ServicesFromOutriderLabels.of(
                        files, members.self(), known, owners.ownership(), holdings, ledger.stopping()));
    }

    ConfigWithDiscoveredServices state(
            ServicesFromOutriderLabels labelled,
            NodeMoves moves,
            HopChoices choices,
            HostNameOwners owners,
            LocalRoutes own,
            TurnApplier turns) {
        DiscoveredServicesMergeResult.Input known = new DiscoveredServicesMergeResult.Input(
                moves.offers(), own.containers(), choices.known(), facts.own().authorities(), turns.nodes());
        Registry registry = labelled.files().registry();
        RouteServices services = steps.after(
                RouteServices.class,
                List.of(labelled.files(), choices, owners, known),
                last -> new RouteServices(
                        files.settings(),
                        registry,
                        known,
                        choices,
                        FleetWideRoutes.of(owners.routes(), owners.ownership(), registry),
                        last));
        return steps.of(ConfigWithDiscoveredServices.class, List.of(services, turns), () -> {
            DiscoveredServicesMergeResult shared = turns.addTo(
                    DiscoveredServicesMergeResult.of(files.settings(), registry, known, choices, services),
                    labelled.names());
            return ConfigWithDiscoveredServices.of(labelled.files(), known, choices, shared, memory.state, facts.now());
        });
    }

    PassthroughRouting passed(
            Optional<PassthroughRouteClassifier> ownNames,
            ReportedRoutes offers,
            HostNameOwners owners,
            ServicesFromOutriderLabels labelled,
            HopChoices choices,
            HolderOutcome holdings) {
        Set<DrainTarget> drained =
                facts.drains().all().stream().map(Drain::target).collect(Collectors.toSet());
        UnavailablePassthroughCopies outages = new UnavailablePassthroughCopies(
                drained,
                facts.links().dead().keySet(),
                facts.passing().portTests().silent(),
                owners.waiting(),
                holdings);
        Optional<PassthroughReport> dated =
                Optional.ofNullable(offers.routes().get(members.self())).map(NodeRoutes::passed);
        Configuration all = labelled.files();
        Set<String> former = facts.peers().formerNodes();
        return steps.of(
                PassthroughRouting.class,
                List.of(ownNames, dated, all, choices, facts.passing(), outages, former),
                () -> {
                    PassthroughReport ranked = dated.orElse(PassthroughReport.NONE);
                    // A host that a container has won by outrider.http is not passed through, like one of
                    // services.yaml.
                    boolean taken = ranked.claims().stream()
                            .anyMatch(claim -> labelled.hasService(claim.name().host()));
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

    List<PassthroughService> passedServices(PassthroughRouting passed, ConfigWithDiscoveredServices state) {
        Supplier<Passed> named = () -> new Passed(
                PassthroughService.all(passed.copies(), state.running().registry(), members.self()));
        return steps.of(Passed.class, List.of(passed, state), named).services();
    }

    GoneServicesResult gone(
            FleetRouteClaims claims,
            ConfigWithDiscoveredServices state,
            HostNameOwners owners,
            ServicesFromOutriderLabels labelled,
            List<PassthroughService> passed,
            GoneNotes ledger,
            HolderOutcome holdings) {
        Set<NodeName> unanswered = facts.peers().unanswered();
        GoneServices before = memory.gone.names().orElse(GoneServices.NONE);
        List<Object> inputs = List.of(
                claims,
                state,
                owners,
                labelled,
                passed,
                ledger,
                holdings,
                facts.drains(),
                unanswered,
                before,
                memory.gone.expired(facts.now()));
        return steps.of(
                GoneServicesResult.class,
                inputs,
                () -> GoneServicesResult.of(
                        new RouteClaimOutcomes(state, owners, labelled, passed, holdings)
                                .input(claims, files.registry(), facts.drains(), unanswered),
                        ledger,
                        before,
                        facts.now()));
    }
}
