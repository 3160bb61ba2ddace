package org.bolabaden.outrider.fleet.routing;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.bolabaden.outrider.config.registry.Configuration;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.discovery.DiscoveredState;
import org.bolabaden.outrider.fleet.discovery.LocalRouteOffers;
import org.bolabaden.outrider.fleet.discovery.PassthroughInputAdapter;
import org.bolabaden.outrider.fleet.discovery.hops.HopSelector;
import org.bolabaden.outrider.fleet.discovery.hops.NodeAddressTransitions;
import org.bolabaden.outrider.fleet.discovery.offers.NodeOffers;
import org.bolabaden.outrider.fleet.discovery.passthrough.LocalSniClaims;
import org.bolabaden.outrider.fleet.discovery.passthrough.PassthroughOffers;
import org.bolabaden.outrider.fleet.discovery.passthrough.PassthroughOutages;
import org.bolabaden.outrider.fleet.discovery.passthrough.PassthroughRouting;
import org.bolabaden.outrider.fleet.discovery.services.SharedRoutes;
import org.bolabaden.outrider.fleet.discovery.services.SharedServices;
import org.bolabaden.outrider.fleet.docker.services.SavedContainersFile;
import org.bolabaden.outrider.fleet.gone.GoneNameLedger;
import org.bolabaden.outrider.fleet.gone.GoneNames;
import org.bolabaden.outrider.fleet.gone.GoneNamesEvaluation;
import org.bolabaden.outrider.fleet.holder.ElectionOutcome;
import org.bolabaden.outrider.fleet.ownership.DeadAndRenamedNodes;
import org.bolabaden.outrider.fleet.routing.reports.ConfiguredNodes;
import org.bolabaden.outrider.fleet.routing.reports.FleetClaims;
import org.bolabaden.outrider.fleet.routing.services.ActiveCopyAssignment;
import org.bolabaden.outrider.fleet.routing.services.HostOwners;
import org.bolabaden.outrider.fleet.routing.services.LabelledServices;
import org.bolabaden.outrider.fleet.routing.services.PassthroughService;
import org.bolabaden.outrider.fleet.routing.services.RoutedClaims;
import org.bolabaden.outrider.health.drain.Drain;
import org.bolabaden.outrider.health.drain.DrainTarget;

/** The steps of {@link FleetRouting} that let the claims compete, and make services of the winners. Pure. */
record ClaimResolutionSteps(
        FleetRoutingInput facts,
        RoutingCarryOver memory,
        Configuration files,
        ConfiguredNodes members,
        RoutingStepCache steps) {

    private record Passed(List<PassthroughService> services) {}

    HostOwners owners(
            HopSelector choices,
            FleetClaims claims,
            DeadAndRenamedNodes nodes,
            GoneNameLedger ledger,
            ElectionOutcome holdings) {
        long forgotten = claims.forgotten(facts.now());
        return steps.of(
                HostOwners.class,
                List.of(files, choices.offers(), claims, nodes, forgotten, ledger.missing(), holdings),
                () -> HostOwners.of(files.registry(), choices.offers(), claims, nodes, ledger, holdings, facts.now()));
    }

    LabelledServices labelled(FleetOffers offers, HostOwners owners, ElectionOutcome holdings, GoneNameLedger ledger) {
        SavedContainersFile known = SavedContainersFile.binding(
                offers.containers(), memory.ports, facts.own().freePorts());
        return steps.of(
                LabelledServices.class,
                List.of(files, known, owners, holdings, ledger.missing()),
                () -> LabelledServices.of(
                        files, members.self(), known, owners.ownership(), holdings, ledger.stopping()));
    }

    DiscoveredState state(
            LabelledServices labelled,
            NodeAddressTransitions moves,
            HopSelector choices,
            HostOwners owners,
            LocalRouteOffers own,
            ActiveCopyAssignment turns) {
        SharedServices.Input known = new SharedServices.Input(
                moves.offers(), own.containers(), choices.known(), facts.own().authorities(), turns.nodes());
        return steps.of(DiscoveredState.class, List.of(labelled.files(), choices, owners, known, turns), () -> {
            Registry registry = labelled.files().registry();
            SharedRoutes routes = SharedRoutes.of(owners.routes(), owners.ownership(), registry);
            SharedServices shared = turns.addTo(
                    SharedServices.of(files.settings(), registry, known, choices, routes), labelled.names());
            return DiscoveredState.of(labelled.files(), known, choices, shared, memory.state, facts.now());
        });
    }

    PassthroughRouting passed(
            Optional<LocalSniClaims> ownNames,
            FleetOffers offers,
            HostOwners owners,
            LabelledServices labelled,
            HopSelector choices,
            ElectionOutcome holdings) {
        Set<DrainTarget> drained =
                facts.drains().all().stream().map(Drain::target).collect(Collectors.toSet());
        PassthroughOutages outages = new PassthroughOutages(
                drained,
                facts.links().dead().keySet(),
                facts.passing().portTests().silent(),
                owners.waiting(),
                holdings);
        Optional<PassthroughOffers> dated =
                Optional.ofNullable(offers.routes().get(members.self())).map(NodeOffers::passed);
        Configuration all = labelled.files();
        Set<String> former = facts.peers().formerNodes();
        return steps.of(
                PassthroughRouting.class,
                List.of(ownNames, dated, all, choices, facts.passing(), outages, former),
                () -> {
                    PassthroughOffers ranked = dated.orElse(PassthroughOffers.NONE);
                    // A host that a container has won by outrider.http is not passed through, like one of
                    // services.yaml.
                    boolean taken = ranked.claims().stream()
                            .anyMatch(claim -> labelled.hasService(claim.name().host()));
                    Optional<LocalSniClaims> names = taken
                            ? facts.own()
                                    .traefik()
                                    .map(reading -> PassthroughInputAdapter.own(
                                            reading, all, facts.links().hops().resolved()))
                            : ownNames;
                    return PassthroughRouting.decide(
                            names,
                            ranked,
                            PassthroughInputAdapter.fleet(all, choices, outages).closedTo(former),
                            facts.passing(),
                            facts.now());
                });
    }

    List<PassthroughService> passedServices(PassthroughRouting passed, DiscoveredState state) {
        Supplier<Passed> named = () -> new Passed(
                PassthroughService.all(passed.copies(), state.running().registry(), members.self()));
        return steps.of(Passed.class, List.of(passed, state), named).services();
    }

    GoneNamesEvaluation gone(
            FleetClaims claims,
            DiscoveredState state,
            HostOwners owners,
            LabelledServices labelled,
            List<PassthroughService> passed,
            GoneNameLedger ledger,
            ElectionOutcome holdings) {
        Set<NodeName> unanswered = facts.peers().unanswered();
        GoneNames before = memory.gone.names().orElse(GoneNames.NONE);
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
                GoneNamesEvaluation.class,
                inputs,
                () -> GoneNamesEvaluation.of(
                        new RoutedClaims(state, owners, labelled, passed, holdings)
                                .input(claims, files.registry(), facts.drains(), unanswered),
                        ledger,
                        before,
                        facts.now()));
    }
}
