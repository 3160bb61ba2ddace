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
import org.bolabaden.outrider.fleet.discovery.LocalAdvertisedRoutes;
import org.bolabaden.outrider.fleet.discovery.TlsPassthroughDiscoveryAdapter;
import org.bolabaden.outrider.fleet.discovery.advertised.NodeRouteAdvertisement;
import org.bolabaden.outrider.fleet.discovery.hops.HopProtocolSelector;
import org.bolabaden.outrider.fleet.discovery.hops.NodeRenameOrReaddressTracker;
import org.bolabaden.outrider.fleet.discovery.passthrough.LocalSniRouteClassifier;
import org.bolabaden.outrider.fleet.discovery.passthrough.PassthroughAdvertisement;
import org.bolabaden.outrider.fleet.discovery.passthrough.PassthroughRouting;
import org.bolabaden.outrider.fleet.discovery.passthrough.UnavailablePassthroughReplicas;
import org.bolabaden.outrider.fleet.discovery.services.DiscoveredServicesMergeResult;
import org.bolabaden.outrider.fleet.discovery.services.FleetWideRoutes;
import org.bolabaden.outrider.fleet.discovery.services.RouteServices;
import org.bolabaden.outrider.fleet.docker.services.SavedContainersFile;
import org.bolabaden.outrider.fleet.election.ElectionOutcome;
import org.bolabaden.outrider.fleet.missing.FleetMissingServiceNotices;
import org.bolabaden.outrider.fleet.missing.MissingServiceOutageDetector;
import org.bolabaden.outrider.fleet.missing.MissingServices;
import org.bolabaden.outrider.fleet.ownership.DeadAndRenamedNodes;
import org.bolabaden.outrider.fleet.routing.reports.ConfiguredNodes;
import org.bolabaden.outrider.fleet.routing.reports.FleetRouteClaims;
import org.bolabaden.outrider.fleet.routing.services.ElectedActiveBackendApplier;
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
            HopProtocolSelector choices,
            FleetRouteClaims claims,
            DeadAndRenamedNodes nodes,
            FleetMissingServiceNotices ledger,
            ElectionOutcome holdings) {
        long forgotten = claims.forgotten(facts.now());
        return steps.of(
                HostNameOwners.class,
                List.of(files, choices.offers(), claims, nodes, forgotten, ledger.missing(), holdings),
                () -> HostNameOwners.of(
                        files.registry(), choices.offers(), claims, nodes, ledger, holdings, facts.now()));
    }

    ServicesFromOutriderLabels labelled(
            FleetAdvertisedRoutes offers,
            HostNameOwners owners,
            ElectionOutcome holdings,
            FleetMissingServiceNotices ledger) {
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
            NodeRenameOrReaddressTracker moves,
            HopProtocolSelector choices,
            HostNameOwners owners,
            LocalAdvertisedRoutes own,
            ElectedActiveBackendApplier turns) {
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
            Optional<LocalSniRouteClassifier> ownNames,
            FleetAdvertisedRoutes offers,
            HostNameOwners owners,
            ServicesFromOutriderLabels labelled,
            HopProtocolSelector choices,
            ElectionOutcome holdings) {
        Set<DrainTarget> drained =
                facts.drains().all().stream().map(Drain::target).collect(Collectors.toSet());
        UnavailablePassthroughReplicas outages = new UnavailablePassthroughReplicas(
                drained,
                facts.links().dead().keySet(),
                facts.passing().portTests().silent(),
                owners.waiting(),
                holdings);
        Optional<PassthroughAdvertisement> dated =
                Optional.ofNullable(offers.routes().get(members.self())).map(NodeRouteAdvertisement::passed);
        Configuration all = labelled.files();
        Set<String> former = facts.peers().formerNodes();
        return steps.of(
                PassthroughRouting.class,
                List.of(ownNames, dated, all, choices, facts.passing(), outages, former),
                () -> {
                    PassthroughAdvertisement ranked = dated.orElse(PassthroughAdvertisement.NONE);
                    // A host that a container has won by outrider.http is not passed through, like one of
                    // services.yaml.
                    boolean taken = ranked.claims().stream()
                            .anyMatch(claim -> labelled.hasService(claim.name().host()));
                    Optional<LocalSniRouteClassifier> names = taken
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

    MissingServiceOutageDetector gone(
            FleetRouteClaims claims,
            ConfigWithDiscoveredServices state,
            HostNameOwners owners,
            ServicesFromOutriderLabels labelled,
            List<PassthroughService> passed,
            FleetMissingServiceNotices ledger,
            ElectionOutcome holdings) {
        Set<NodeName> unanswered = facts.peers().unanswered();
        MissingServices before = memory.gone.names().orElse(MissingServices.NONE);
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
                MissingServiceOutageDetector.class,
                inputs,
                () -> MissingServiceOutageDetector.of(
                        new RouteClaimOutcomes(state, owners, labelled, passed, holdings)
                                .input(claims, files.registry(), facts.drains(), unanswered),
                        ledger,
                        before,
                        facts.now()));
    }
}
