package org.bolabaden.outrider.features.fleet.routing;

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
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.routes.TraefikEntryPointNames;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.OwnersFile;
import org.bolabaden.outrider.features.fleet.discovery.TraefikPollResult;
import org.bolabaden.outrider.features.fleet.discovery.hops.AcmeChallengeRelayStatus;
import org.bolabaden.outrider.features.fleet.discovery.hops.HopChoices;
import org.bolabaden.outrider.features.fleet.discovery.hops.NodeCaCertificates;
import org.bolabaden.outrider.features.fleet.discovery.hops.NodeMoves;
import org.bolabaden.outrider.features.fleet.discovery.localroutes.RouterErrorRemedies;
import org.bolabaden.outrider.features.fleet.discovery.localroutes.UnloadedTraefikFileDetector;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughRouting;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.discovery.routes.PeerTraefikUrlValidator;
import org.bolabaden.outrider.features.fleet.docker.Container;
import org.bolabaden.outrider.features.fleet.docker.LocalPublishedServices;
import org.bolabaden.outrider.features.fleet.docker.RouterLabelSettings;
import org.bolabaden.outrider.features.fleet.docker.faults.DroppedRouters;
import org.bolabaden.outrider.features.fleet.gone.GoneNotes;
import org.bolabaden.outrider.features.fleet.gone.GoneServices;
import org.bolabaden.outrider.features.fleet.holders.HolderReport;
import org.bolabaden.outrider.features.fleet.holders.StoredHolders;
import org.bolabaden.outrider.features.fleet.ownership.FleetExposure;
import org.bolabaden.outrider.features.fleet.reports.ConfiguredNodes;
import org.bolabaden.outrider.features.fleet.reports.FleetRouteClaims;
import org.bolabaden.outrider.features.fleet.reports.LocalRoutingReport;
import org.bolabaden.outrider.features.fleet.routing.names.ContainerRequestedHosts;
import org.bolabaden.outrider.features.fleet.routing.names.GoneNameRetention;
import org.bolabaden.outrider.features.fleet.routing.names.RequestedNames;
import org.bolabaden.outrider.features.fleet.routing.saved.SavedRouting;
import org.bolabaden.outrider.features.fleet.routing.services.HostNameOwners;
import org.bolabaden.outrider.features.fleet.routing.services.ServicesFromOutriderLabels;
import org.bolabaden.outrider.features.fleet.traefik.PlannedProxyFiles;
import org.bolabaden.outrider.features.fleet.traefik.UserDynamicFile;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.events.SiteRequestPathFault;

/**
 * The last steps of a decision, which choose nothing. They put what {@link FleetRoutingCalculator} has decided into the
 * forms that the peers, the disk, the proxies and the operator get. Pure.
 *
 * @param configured the user's configuration, with the settings that this node's labels add
 */
record RoutingDecisionAssembler(
        FleetRoutingInput input, Configuration configured, ConfiguredNodes nodes, RoutingStepCache steps) {

    private record Awaited(boolean any) {}

    private record LabelFaults(List<SiteRequestPathFault> all) {}

    LocalRoutingReport report(
            LocalRouteClaims own,
            PassthroughRouting passthrough,
            GoneNotes gone,
            HolderReport holders,
            FleetExposure exposure) {

        // The peers keep this node's last routes meanwhile. New ones would lack the leases that it has granted.
        Optional<NodeRoutes> routes =
                input.recovering() ? Optional.empty() : own.traefik().nodeRoutes();
        return steps.of(
                LocalRoutingReport.class,
                List.of(routes, passthrough.report(), own.containers(), nodes, gone, holders, exposure),
                () -> new LocalRoutingReport(
                        routes.map(nodeRoutes -> nodeRoutes.with(passthrough.report())),
                        own.containers(),
                        gone.report(nodes.self()),
                        holders,
                        Optional.of(exposure.of(nodes.self()))));
    }

    SavedRouting saved(
            StoredHolders holders,
            ReportedRoutes reported,
            LocalRoutingReport report,
            ServicesFromOutriderLabels labelled,
            RouterLabelSettings labels,
            GoneNotes gone,
            FleetExposure exposure) {
        OwnersFile owners =
                new OwnersFile(Optional.of(nodes.self()), input.connectivity().dead(), exposure.byNode());

        Map<NodeName, NodeRoutes> routes = new TreeMap<>(reported.routes());
        report.routes().ifPresent(own -> routes.put(nodes.self(), own));
        return new SavedRouting(routes, labelled.known(), owners, gone, labels.settings(), holders);
    }

    RequestedNames names(
            HopChoices choices,
            FleetExposure exposure,
            FleetRouteClaims claims,
            HostNameOwners owners,
            ServicesFromOutriderLabels labelled,
            PassthroughRouting passthrough,
            GoneServices gone) {
        Optional<TraefikConfig> traefik = input.own().traefik().map(TraefikPollResult::config);
        return steps.of(
                RequestedNames.class,
                List.of(configured, traefik, choices, exposure, claims, owners, labelled, passthrough.names(), gone),
                () -> RequestedNames.of(Stream.concat(
                        RequestedNames.written(configured.registry()),
                        new GoneNameRetention(gone, claims)
                                .among(new ContainerRequestedHosts(
                                                choices, exposure, owners, labelled, passthrough.names())
                                        .all(claims, traefik)))));
    }

    /** Returns why names that this node's labels and files ask for have no working router in its Traefik. */
    List<SiteRequestPathFault> labelFaults(HopChoices choices) {
        Optional<TraefikConfig> traefik = input.own().traefik().map(TraefikPollResult::config);
        TraefikEntryPointNames clients =
                choices.own().map(NodeRoutes::entryPoints).orElse(TraefikEntryPointNames.UNKNOWN);
        List<Container> running =
                input.own().docker().map(LocalPublishedServices::running).orElse(List.of());
        List<UserDynamicFile> provided =
                input.own().traefik().map(TraefikPollResult::files).orElse(List.of());
        Function<String, List<String>> labelled = prefix -> running.stream()
                .filter(container -> container.hasLabelBelow(prefix))
                .map(Container::place)
                .toList();
        Supplier<LabelFaults> found = () -> new LabelFaults(traefik.stream()
                .flatMap(config -> Stream.of(
                        new DroppedRouters(nodes.self(), running, config).all(),
                        new RouterErrorRemedies(nodes.self(), config, clients, labelled).all(),
                        new UnloadedTraefikFileDetector(nodes.self(), provided, config).all()))
                .flatMap(List::stream)
                .toList());
        return steps.of(LabelFaults.class, List.of(nodes, traefik, clients, running, provided), found)
                .all();
    }

    PlannedProxyFiles ownFiles(
            HopChoices choices, NodeMoves moves, AcmeChallengeRelayStatus challenges, PassthroughRouting passthrough) {
        if (input.recovering()) {
            return PlannedProxyFiles.NONE;
        }
        String caCertificates = input.own().caCertificates();
        OptionalInt relayPort = input.own().relayPort();
        boolean holding =
                input.drains().holds().stream().anyMatch(hold -> !hold.held().isEmpty());
        return steps.of(
                PlannedProxyFiles.class,
                List.of(configured, choices, moves.hops(), challenges, relayPort, passthrough, caCertificates, holding),
                () -> new ProxyFilePlanner(configured.settings())
                        .hop(choices, holding)
                        .challenges(challenges, relayPort)
                        .passthrough(passthrough)
                        .with(NodeCaCertificates.desiredCopy(configured.settings(), moves.hops(), caCertificates)));
    }

    boolean awaitsNodes(NodeMoves moves) {
        return steps.of(Awaited.class, List.of(configured, moves, input.peers().routesByNode()), () -> {
                    Set<NodeName> answered = new HashSet<>(moves.routesByNode().keySet());
                    answered.addAll(input.peers().routesByNode().keySet());
                    Set<String> names = PeerTraefikUrlValidator.names(
                            configured.settings(), configured.registry(), moves.routesByNode());
                    return new Awaited(!answered.containsAll(nodes.peers())
                            || !moves.hops().resolved().keySet().containsAll(names));
                })
                .any();
    }
}
