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
import org.bolabaden.outrider.config.registry.routes.TraefikEntryPointNames;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.discovery.DeadNodesAndPoolsStateFile;
import org.bolabaden.outrider.fleet.discovery.TraefikPollResult;
import org.bolabaden.outrider.fleet.discovery.advertised.NodeRouteAdvertisement;
import org.bolabaden.outrider.fleet.discovery.advertised.PeerTraefikUrlValidator;
import org.bolabaden.outrider.fleet.discovery.hops.AcmeChallengeRelayStatus;
import org.bolabaden.outrider.fleet.discovery.hops.HopProtocolSelector;
import org.bolabaden.outrider.fleet.discovery.hops.NodeCaCertificates;
import org.bolabaden.outrider.fleet.discovery.hops.NodeRenameOrReaddressTracker;
import org.bolabaden.outrider.fleet.discovery.localroutes.TraefikRouterErrorAdvisor;
import org.bolabaden.outrider.fleet.discovery.localroutes.UnloadedTraefikFileDetector;
import org.bolabaden.outrider.fleet.discovery.passthrough.PassthroughRouting;
import org.bolabaden.outrider.fleet.discovery.services.UndeclaredReplicaPoolNotices;
import org.bolabaden.outrider.fleet.docker.Container;
import org.bolabaden.outrider.fleet.docker.LocalPublishedServices;
import org.bolabaden.outrider.fleet.docker.faults.DroppedRouters;
import org.bolabaden.outrider.fleet.election.RouteHolderElectionReport;
import org.bolabaden.outrider.fleet.election.StoredRouteHolders;
import org.bolabaden.outrider.fleet.missing.FleetMissingServiceNotices;
import org.bolabaden.outrider.fleet.missing.MissingServices;
import org.bolabaden.outrider.fleet.routing.names.ContainerRequestedHosts;
import org.bolabaden.outrider.fleet.routing.names.MissingServiceRetention;
import org.bolabaden.outrider.fleet.routing.names.RequestedHostsAndPorts;
import org.bolabaden.outrider.fleet.routing.reports.ConfiguredNodes;
import org.bolabaden.outrider.fleet.routing.reports.FleetRouteClaims;
import org.bolabaden.outrider.fleet.routing.reports.HostOwnershipTimestampReport;
import org.bolabaden.outrider.fleet.routing.reports.LocalRoutingReport;
import org.bolabaden.outrider.fleet.routing.saved.SavedRouting;
import org.bolabaden.outrider.fleet.routing.services.HostNameOwners;
import org.bolabaden.outrider.fleet.routing.services.ServicesFromOutriderLabels;
import org.bolabaden.outrider.fleet.traefik.PlannedRouterCaAndDrainFiles;
import org.bolabaden.outrider.fleet.traefik.UserDynamicFile;
import org.bolabaden.outrider.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.cause.SiteRequestPathFault;

/**
 * The last steps of a decision, which choose nothing. They put what {@link FleetRoutingCalculator} has decided into the forms that
 * the peers, the disk, the proxies and the operator get. Pure.
 *
 * @param files the user's configuration, with the settings that this node's labels add
 */
record RoutingDecisionAssembler(
        FleetRoutingInput facts, Configuration files, ConfiguredNodes members, RoutingStepCache steps) {

    private record Awaited(boolean any) {}

    private record LabelFaults(List<SiteRequestPathFault> all) {}

    LocalRoutingReport report(
            LocalRouteClaims own,
            PassthroughRouting passed,
            FleetMissingServiceNotices gone,
            RouteHolderElectionReport holders) {

        // The peers keep this node's last offers meanwhile. New ones would lack the leases that it has granted.
        Optional<NodeRouteAdvertisement> routes =
                facts.recovering() ? Optional.empty() : own.traefik().offers();
        return steps.of(
                LocalRoutingReport.class,
                List.of(routes, passed.offers(), own.containers(), own.begun(), members, gone, holders),
                () -> new LocalRoutingReport(
                        routes.map(said -> said.with(passed.offers())),
                        own.containers(),
                        HostOwnershipTimestampReport.of(own.begun(), holders.ranks(), members.self()),
                        gone.report(members.self()),
                        holders));
    }

    SavedRouting saved(
            StoredRouteHolders holders,
            FleetAdvertisedRoutes offers,
            LocalRoutingReport report,
            ServicesFromOutriderLabels labelled,
            UndeclaredReplicaPoolNotices pools,
            FleetMissingServiceNotices gone) {
        DeadNodesAndPoolsStateFile owners = new DeadNodesAndPoolsStateFile(
                Optional.of(members.self()), facts.links().dead(), pools.told());
        Map<NodeName, NodeRouteAdvertisement> routes = new TreeMap<>(offers.routes());
        report.offers().ifPresent(own -> routes.put(members.self(), own));
        return new SavedRouting(
                routes,
                labelled.known(),
                owners,
                gone,
                files.registry().discovery().labelled(),
                holders);
    }

    RequestedHostsAndPorts names(
            HopProtocolSelector choices,
            FleetRouteClaims claims,
            HostNameOwners owners,
            ServicesFromOutriderLabels labelled,
            PassthroughRouting passed,
            MissingServices gone) {
        Optional<TraefikConfig> traefik = facts.own().traefik().map(TraefikPollResult::config);
        return steps.of(
                RequestedHostsAndPorts.class,
                List.of(files, traefik, choices, claims, owners, labelled, passed.names(), gone),
                () -> RequestedHostsAndPorts.of(Stream.concat(
                        RequestedHostsAndPorts.written(files.registry()),
                        new MissingServiceRetention(gone, claims)
                                .among(new ContainerRequestedHosts(choices, owners, labelled, passed.names())
                                        .all(claims, traefik)))));
    }

    /** Returns why names that this node's labels and files ask for have no working router in its Traefik. */
    List<SiteRequestPathFault> labelFaults(HopProtocolSelector choices) {
        Optional<TraefikConfig> traefik = facts.own().traefik().map(TraefikPollResult::config);
        TraefikEntryPointNames visitors =
                choices.own().map(NodeRouteAdvertisement::entryPoints).orElse(TraefikEntryPointNames.UNKNOWN);
        List<Container> running =
                facts.own().docker().map(LocalPublishedServices::running).orElse(List.of());
        List<UserDynamicFile> provided =
                facts.own().traefik().map(TraefikPollResult::files).orElse(List.of());
        Function<String, List<String>> labelled = prefix -> running.stream()
                .filter(container -> container.hasLabelBelow(prefix))
                .map(Container::place)
                .toList();
        Supplier<LabelFaults> found = () -> new LabelFaults(traefik.stream()
                .flatMap(config -> Stream.of(
                        new DroppedRouters(members.self(), running, config).all(),
                        new TraefikRouterErrorAdvisor(members.self(), config, visitors, labelled).all(),
                        new UnloadedTraefikFileDetector(members.self(), provided, config).all()))
                .flatMap(List::stream)
                .toList());
        return steps.of(LabelFaults.class, List.of(members, traefik, visitors, running, provided), found)
                .all();
    }

    PlannedRouterCaAndDrainFiles ownFiles(
            HopProtocolSelector choices,
            NodeRenameOrReaddressTracker moves,
            AcmeChallengeRelayStatus challenges,
            PassthroughRouting passed) {
        if (facts.recovering()) {
            return PlannedRouterCaAndDrainFiles.NONE;
        }
        String authorities = facts.own().authorities();
        OptionalInt relayPort = facts.own().relayPort();
        boolean holding =
                facts.drains().holds().stream().anyMatch(hold -> !hold.held().isEmpty());
        return steps.of(
                PlannedRouterCaAndDrainFiles.class,
                List.of(files, choices, moves.hops(), challenges, relayPort, passed, authorities, holding),
                () -> new RouterCaAndDrainFilePlanner(files.settings())
                        .hop(choices.with(moves.hops()), holding)
                        .challenges(challenges, relayPort)
                        .passed(passed)
                        .with(NodeCaCertificates.wantedCopy(files.settings(), moves.hops(), authorities)));
    }

    boolean awaitsNodes(NodeRenameOrReaddressTracker moves) {
        return steps.of(Awaited.class, List.of(files, moves, facts.peers().offers()), () -> {
                    Set<NodeName> answered = new HashSet<>(moves.offers().keySet());
                    answered.addAll(facts.peers().offers().keySet());
                    Set<String> names =
                            PeerTraefikUrlValidator.names(files.settings(), files.registry(), moves.offers());
                    return new Awaited(!answered.containsAll(members.peers())
                            || !moves.hops().resolved().keySet().containsAll(names));
                })
                .any();
    }
}
