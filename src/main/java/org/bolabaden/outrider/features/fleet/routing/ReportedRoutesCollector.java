package org.bolabaden.outrider.features.fleet.routing;

import java.net.InetAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.routes.DiscoveredRoute;
import org.bolabaden.outrider.core.config.settings.DiscoverySettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.LocalRoutes;
import org.bolabaden.outrider.features.fleet.discovery.TlsPassthroughDiscoveryAdapter;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughRouteClassifier;
import org.bolabaden.outrider.features.fleet.docker.ContainerStates;
import org.bolabaden.outrider.features.fleet.docker.LabelledNames;
import org.bolabaden.outrider.features.fleet.docker.LocalPublishedServices;
import org.bolabaden.outrider.features.fleet.gone.GoneNote;
import org.bolabaden.outrider.features.fleet.gone.GoneNotes;
import org.bolabaden.outrider.features.fleet.gone.RouteClaimKey;
import org.bolabaden.outrider.features.fleet.holders.ClaimRank;
import org.bolabaden.outrider.features.fleet.holders.ClaimRankMerger;
import org.bolabaden.outrider.features.fleet.holders.FleetView;
import org.bolabaden.outrider.features.fleet.ownership.StoppedContainerClaimRetention;
import org.bolabaden.outrider.features.fleet.reports.ConfiguredNodes;
import org.bolabaden.outrider.features.fleet.reports.FleetRouteClaims;
import org.bolabaden.outrider.support.names.ClaimedHost;

/**
 * The steps of {@link FleetRoutingCalculator} that find what each node shares, and what it has ceased to share. Pure.
 */
record ReportedRoutesCollector(
        FleetRoutingInput input,
        PreviousRoutingState previous,
        Configuration configured,
        ConfiguredNodes configuredNodes,
        RoutingStepCache steps) {

    private record Before(FleetRouteClaims claims) {}

    private record Own(FleetRouteClaims claims) {}

    private record Reported(FleetRouteClaims claims) {}

    private record BelowPatterns(List<ClaimedHost> hosts) {}

    /** Returns this node's claims at the last decision. */
    FleetRouteClaims before() {
        LocalRouteClaims last = previous.own;
        List<Object> inputs = List.of(configuredNodes.self(), last.nodeRoutes(), last.containers());
        return steps.of(Before.class, inputs, () -> new Before(last.claims(configuredNodes.self())))
                .claims();
    }

    LocalRouteClaims own(Optional<PassthroughRouteClassifier> classifier) {
        StoppedContainerClaimRetention retention = retention();
        LocalRoutes routes = previous.own
                .traefik()
                .after(
                        input.own().traefik(),
                        configured,
                        resolved(),
                        input.connectivity().links(),
                        retention)
                .besideContainers(requestedBelowPatterns());
        LocalRouteClaims own = previous.own.after(
                routes,
                classifier,
                input.own()
                        .docker()
                        .map(docker -> docker.publishedFor(
                                place -> previous.holders.stored().projectOn(configuredNodes.self(), place))),
                retention);
        return asksDocker() ? own : new LocalRouteClaims(routes, own.passthrough(), List.of(), own.begun());
    }

    private List<ClaimedHost> requestedBelowPatterns() {
        Optional<ContainerStates> docker = input.own().docker().flatMap(LocalPublishedServices::states);
        return steps.of(
                        BelowPatterns.class,
                        List.of(configured, docker),
                        () -> new BelowPatterns(configured
                                .registry()
                                .discovery()
                                .belowPatterns(docker.stream()
                                        .flatMap(states -> new LabelledNames(
                                                        states.byRequest().keySet())
                                                .hosts()))))
                .hosts();
    }

    Optional<PassthroughRouteClassifier> classifier() {
        return input.own()
                .traefik()
                .map(poll -> steps.of(
                        PassthroughRouteClassifier.class,
                        List.of(poll.config(), poll.version(), poll.edge(), configured, resolved()),
                        () -> TlsPassthroughDiscoveryAdapter.classifier(poll, configured, resolved())));
    }

    RankedRoutes ranked(LocalRouteClaims own, FleetRouteClaims before, GoneNotes notes) {
        Set<NodeName> longDead = ReportedRoutes.overdue(input.connectivity().dead(), input.now());
        Set<String> stopped = stoppedPassthroughNames(notes);
        boolean complete =
                own.begun().isEmpty() && own.traefik().isRead() && !StateDirectoryLossRecovery.lacksContainers(input);
        List<ClaimRank> stored = previous.holders.stored().ranks();
        List<Object> ofSelf = List.of(own.nodeRoutes(), own.containers(), own.begun(), stopped);
        List<Object> inputs = List.of(
                configuredNodes,
                input.peers(),
                ofSelf,
                stored,
                complete,
                longDead,
                previous.routes.overdue(input.now()));
        ReportedRoutes reported = steps.of(
                ReportedRoutes.class,
                inputs,
                () -> previous.routes.after(configuredNodes, input.peers(), own, longDead, input.now()));
        Reported unranked = steps.of(
                Reported.class,
                List.of(reported.routes(), reported.containers()),
                () -> new Reported(FleetRouteClaims.of(reported.routes(), reported.containers())));
        return steps.of(RankedRoutes.class, inputs, () -> {
            FleetView fleet = HolderState.view(input, configuredNodes);
            ClaimRankMerger merger =
                    new ClaimRankMerger(fleet, unranked.claims().all(), before.all(), stopped, complete, longDead);
            return RankedRoutes.of(reported, merger.after(stored, previous.routes.longDead()));
        });
    }

    private Set<String> stoppedPassthroughNames(GoneNotes notes) {
        StoppedContainerClaimRetention retention = retention();
        return notes.of(configuredNodes.self()).stream()
                .filter(one -> one.key().kind() == RouteClaimKey.Kind.PASSED
                        && retention.keeps(one.key().id(), one.since()))
                .map(one -> one.key().id())
                .collect(Collectors.toSet());
    }

    GoneNotes notes(LocalRouteClaims own, FleetRouteClaims before) {
        NodeName self = configuredNodes.self();
        GoneState last = previous.gone;
        FleetRouteClaims claims = steps.of(
                        Own.class, List.of(self, own.nodeRoutes(), own.containers()), () -> new Own(own.claims(self)))
                .claims();
        Optional<ContainerStates> docker = input.own().docker().flatMap(LocalPublishedServices::states);
        boolean asksDocker = asksDocker();
        List<Object> routes = List.of(own.traefik().isRead(), own.traefik().grace());
        List<Object> known = List.of(last.notes(), last.names(), last.expired(input.now()));
        List<Object> inputs =
                List.of(configuredNodes, input.peers().gone(), before, claims, routes, docker, asksDocker, known);
        return steps.of(GoneNotes.class, inputs, () -> {
            List<GoneNote> ownNotes = last.own(self, before, claims, own.traefik(), docker, asksDocker, input.now())
                    .after(last.notes().of(self), input.now());
            return last.notes()
                    .after(
                            self,
                            ownNotes,
                            configuredNodes.peers(),
                            input.peers().gone());
        });
    }

    private boolean asksDocker() {
        return configured
                .settings()
                .discovery()
                .flatMap(DiscoverySettings::docker)
                .isPresent();
    }

    private StoppedContainerClaimRetention retention() {
        Set<String> kept = new HashSet<>(previous.gone.kept(configuredNodes.self()));
        kept.addAll(previous.holders.kept());
        Set<String> held = input.drains().holds().stream()
                .filter(hold ->
                        hold.returnListener().isPresent() && !hold.locked().isEmpty())
                .flatMap(hold -> hold.held().stream())
                .flatMap(name ->
                        previous.state.flatMap(last -> last.running().registry().service(name)).stream())
                .flatMap(service -> service.route().map(DiscoveredRoute::rule).stream())
                .collect(Collectors.toSet());
        return new StoppedContainerClaimRetention(kept, held, input.now());
    }

    private Map<String, List<InetAddress>> resolved() {
        return input.connectivity().hops().resolved();
    }
}
