package org.bolabaden.outrider.fleet.routing;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.Configuration;
import org.bolabaden.outrider.config.registry.routes.EntryPoints;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.discovery.OwnersFile;
import org.bolabaden.outrider.fleet.discovery.TraefikPollResult;
import org.bolabaden.outrider.fleet.discovery.hops.ChallengeRelayStatus;
import org.bolabaden.outrider.fleet.discovery.hops.HopSelector;
import org.bolabaden.outrider.fleet.discovery.hops.NodeAddressTransitions;
import org.bolabaden.outrider.fleet.discovery.hops.NodeCaCertificates;
import org.bolabaden.outrider.fleet.discovery.offers.NodeOffers;
import org.bolabaden.outrider.fleet.discovery.offers.PeerEdgeAddressCheck;
import org.bolabaden.outrider.fleet.discovery.own.RefusedRouters;
import org.bolabaden.outrider.fleet.discovery.own.UnloadedFiles;
import org.bolabaden.outrider.fleet.discovery.passthrough.PassthroughRouting;
import org.bolabaden.outrider.fleet.discovery.services.ImplicitPoolNames;
import org.bolabaden.outrider.fleet.docker.Container;
import org.bolabaden.outrider.fleet.docker.NodeContainers;
import org.bolabaden.outrider.fleet.docker.faults.DroppedRouters;
import org.bolabaden.outrider.fleet.gone.GoneNameLedger;
import org.bolabaden.outrider.fleet.gone.GoneNames;
import org.bolabaden.outrider.fleet.holder.HolderLedger;
import org.bolabaden.outrider.fleet.holder.HolderReport;
import org.bolabaden.outrider.fleet.routing.names.ContainerRequestedNames;
import org.bolabaden.outrider.fleet.routing.names.GoneNameRetention;
import org.bolabaden.outrider.fleet.routing.names.RequestedNameTable;
import org.bolabaden.outrider.fleet.routing.reports.ClaimAgeReport;
import org.bolabaden.outrider.fleet.routing.reports.ConfiguredNodes;
import org.bolabaden.outrider.fleet.routing.reports.FleetClaims;
import org.bolabaden.outrider.fleet.routing.reports.LocalRoutingReport;
import org.bolabaden.outrider.fleet.routing.saved.SavedRouting;
import org.bolabaden.outrider.fleet.routing.services.HostOwners;
import org.bolabaden.outrider.fleet.routing.services.LabelledServices;
import org.bolabaden.outrider.fleet.traefik.PlannedAuxiliaryFiles;
import org.bolabaden.outrider.fleet.traefik.UserDynamicFile;
import org.bolabaden.outrider.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.cause.HostNameFault;

/**
 * The last steps of a decision, which choose nothing. They put what {@link FleetRouting} has decided into the forms that
 * the peers, the disk, the proxies and the operator get. Pure.
 *
 * @param files the user's configuration, with the settings that this node's labels add
 */
record RoutingDecisionAssembler(
        FleetRoutingInput facts, Configuration files, ConfiguredNodes members, RoutingStepCache steps) {

    private record Awaited(boolean any) {}

    private record LabelFaults(List<HostNameFault> all) {}

    LocalRoutingReport report(OwnClaims own, PassthroughRouting passed, GoneNameLedger gone, HolderReport holders) {

        // The peers keep this node's last offers meanwhile. New ones would lack the leases that it has granted.
        Optional<NodeOffers> routes =
                facts.recovering() ? Optional.empty() : own.traefik().offers();
        return steps.of(
                LocalRoutingReport.class,
                List.of(routes, passed.offers(), own.containers(), own.begun(), members, gone, holders),
                () -> new LocalRoutingReport(
                        routes.map(said -> said.with(passed.offers())),
                        own.containers(),
                        ClaimAgeReport.of(own.begun(), holders.ranks(), members.self()),
                        gone.report(members.self()),
                        holders));
    }

    SavedRouting saved(
            HolderLedger holders,
            FleetOffers offers,
            LocalRoutingReport report,
            LabelledServices labelled,
            ImplicitPoolNames pools,
            GoneNameLedger gone) {
        OwnersFile owners =
                new OwnersFile(Optional.of(members.self()), facts.links().dead(), pools.told());
        Map<NodeName, NodeOffers> routes = new TreeMap<>(offers.routes());
        report.offers().ifPresent(own -> routes.put(members.self(), own));
        return new SavedRouting(
                routes,
                labelled.known(),
                owners,
                gone,
                files.registry().discovery().labelled(),
                holders);
    }

    RequestedNameTable names(
            HopSelector choices,
            FleetClaims claims,
            HostOwners owners,
            LabelledServices labelled,
            PassthroughRouting passed,
            GoneNames gone) {
        Optional<TraefikConfig> traefik = facts.own().traefik().map(TraefikPollResult::config);
        return steps.of(
                RequestedNameTable.class,
                List.of(files, traefik, choices, claims, owners, labelled, passed.names(), gone),
                () -> RequestedNameTable.of(Stream.concat(
                        RequestedNameTable.written(files.registry()),
                        new GoneNameRetention(gone, claims)
                                .among(new ContainerRequestedNames(choices, owners, labelled, passed.names())
                                        .all(claims, traefik)))));
    }

    /** Returns why names that this node's labels and files ask for have no working router in its Traefik. */
    List<HostNameFault> labelFaults(HopSelector choices) {
        Optional<TraefikConfig> traefik = facts.own().traefik().map(TraefikPollResult::config);
        EntryPoints visitors = choices.own().map(NodeOffers::entryPoints).orElse(EntryPoints.UNKNOWN);
        List<Container> running =
                facts.own().docker().map(NodeContainers::running).orElse(List.of());
        List<UserDynamicFile> provided =
                facts.own().traefik().map(TraefikPollResult::files).orElse(List.of());
        Function<String, List<String>> labelled = prefix -> running.stream()
                .filter(container -> container.hasLabelBelow(prefix))
                .map(Container::place)
                .toList();
        Supplier<LabelFaults> found = () -> new LabelFaults(traefik.stream()
                .flatMap(config -> Stream.of(
                        new DroppedRouters(members.self(), running, config).all(),
                        new RefusedRouters(members.self(), config, visitors, labelled).all(),
                        new UnloadedFiles(members.self(), provided, config).all()))
                .flatMap(List::stream)
                .toList());
        return steps.of(LabelFaults.class, List.of(members, traefik, visitors, running, provided), found)
                .all();
    }

    PlannedAuxiliaryFiles ownFiles(
            HopSelector choices,
            NodeAddressTransitions moves,
            ChallengeRelayStatus challenges,
            PassthroughRouting passed) {
        if (facts.recovering()) {
            return PlannedAuxiliaryFiles.NONE;
        }
        String authorities = facts.own().authorities();
        OptionalInt relayPort = facts.own().relayPort();
        return steps.of(
                PlannedAuxiliaryFiles.class,
                List.of(files, choices, moves.hops(), challenges, relayPort, passed, authorities),
                () -> new OwnRouterFiles(files.settings())
                        .hop(choices.with(moves.hops()))
                        .challenges(challenges, relayPort)
                        .passed(passed)
                        .with(NodeCaCertificates.wantedCopy(files.settings(), moves.hops(), authorities)));
    }

    boolean awaitsNodes(NodeAddressTransitions moves) {
        return steps.of(Awaited.class, List.of(files, moves, facts.peers().offers()), () -> {
                    Set<NodeName> answered = new HashSet<>(moves.offers().keySet());
                    answered.addAll(facts.peers().offers().keySet());
                    Set<String> names = PeerEdgeAddressCheck.names(files.settings(), files.registry(), moves.offers());
                    return new Awaited(!answered.containsAll(members.peers())
                            || !moves.hops().resolved().keySet().containsAll(names));
                })
                .any();
    }
}
