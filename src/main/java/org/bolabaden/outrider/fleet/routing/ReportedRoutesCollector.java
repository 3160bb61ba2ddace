package org.bolabaden.outrider.fleet.routing;

import java.net.InetAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.Configuration;
import org.bolabaden.outrider.config.registry.settings.DiscoverySettings;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.discovery.LocalRoutes;
import org.bolabaden.outrider.fleet.discovery.TlsPassthroughDiscoveryAdapter;
import org.bolabaden.outrider.fleet.discovery.passthrough.PassthroughRouteClassifier;
import org.bolabaden.outrider.fleet.docker.ContainerStates;
import org.bolabaden.outrider.fleet.docker.LabelledNames;
import org.bolabaden.outrider.fleet.docker.LocalPublishedServices;
import org.bolabaden.outrider.fleet.holders.FleetView;
import org.bolabaden.outrider.fleet.holders.ClaimRank;
import org.bolabaden.outrider.fleet.holders.ClaimRankMerger;
import org.bolabaden.outrider.fleet.gone.GoneNotes;
import org.bolabaden.outrider.fleet.gone.GoneNote;
import org.bolabaden.outrider.fleet.gone.RouteClaimKey;
import org.bolabaden.outrider.fleet.ownership.StoppedContainerClaimRetention;
import org.bolabaden.outrider.fleet.routing.reports.ConfiguredNodes;
import org.bolabaden.outrider.fleet.routing.reports.FleetRouteClaims;
import org.bolabaden.outrider.fleet.routing.reports.HostOwnershipTimestampReport;
import org.bolabaden.outrider.support.names.ClaimedHost;

/** The steps of {@link FleetRoutingCalculator} that find what each node offers, and what it has ceased to offer. Pure. */
record ReportedRoutesCollector(
        FleetRoutingInput facts,
        PreviousRoutingState memory,
        Configuration files,
        ConfiguredNodes members,
        RoutingStepCache steps) {

    private record Before(FleetRouteClaims claims) {}

    private record Own(FleetRouteClaims claims) {}

    private record Told(FleetRouteClaims claims) {}

    private record BelowPatterns(List<ClaimedHost> hosts) {}

    /** Returns this node's claims at the last decision. */
    FleetRouteClaims before() {
        LocalRouteClaims last = memory.own;
        List<Object> inputs = List.of(members.self(), last.offers(), last.containers());
        return steps.of(Before.class, inputs, () -> new Before(last.claims(members.self())))
                .claims();
    }

    LocalRouteClaims own(Optional<PassthroughRouteClassifier> names) {
        StoppedContainerClaimRetention stopped = stopped();
        LocalRoutes routes = memory.own
                .traefik()
                .after(facts.own().traefik(), files, resolved(), facts.links().links(), stopped)
                .besideContainers(askedBelowPatterns());
        LocalRouteClaims own = memory.own.after(
                routes,
                names,
                facts.own()
                        .docker()
                        .map(docker ->
                                docker.offersOf(place -> memory.holders.ledger().projectOn(members.self(), place))),
                stopped);
        return asksDocker() ? own : new LocalRouteClaims(routes, own.passed(), List.of(), own.begun());
    }

    private List<ClaimedHost> askedBelowPatterns() {
        Optional<ContainerStates> docker = facts.own().docker().flatMap(LocalPublishedServices::states);
        return steps.of(
                        BelowPatterns.class,
                        List.of(files, docker),
                        () -> new BelowPatterns(files.registry()
                                .discovery()
                                .belowPatterns(docker.stream()
                                        .flatMap(states -> new LabelledNames(
                                                        states.byRequest().keySet())
                                                .hosts()))))
                .hosts();
    }

    Optional<PassthroughRouteClassifier> ownNames() {
        return facts.own()
                .traefik()
                .map(reading -> steps.of(
                        PassthroughRouteClassifier.class,
                        List.of(reading.config(), reading.version(), reading.edge(), files, resolved()),
                        () -> TlsPassthroughDiscoveryAdapter.own(reading, files, resolved())));
    }

    RankedRoutes offers(LocalRouteClaims own, FleetRouteClaims before, GoneNotes ledger) {
        NodeName self = members.self();
        Set<NodeName> longDead = ReportedRoutes.overdue(facts.links().dead(), facts.now());
        Set<String> stopped = stoppedPassedNames(ledger);
        Set<NodeName> complete = complete(own);
        List<ClaimRank> stored = memory.holders.ledger().ranks();
        List<Object> ofSelf = List.of(own.offers(), own.containers(), own.begun(), stopped);
        List<Object> inputs =
                List.of(members, facts.peers(), ofSelf, stored, complete, longDead, memory.offers.overdue(facts.now()));
        ReportedRoutes told = steps.of(
                ReportedRoutes.class,
                inputs,
                () -> memory.offers.after(members, facts.peers(), own, longDead, facts.now()));
        Told unranked = steps.of(
                Told.class,
                List.of(told.routes(), told.containers()),
                () -> new Told(FleetRouteClaims.of(told.routes(), told.containers())));
        return steps.of(RankedRoutes.class, inputs, () -> {
            FleetView fleet = HolderState.view(facts, members);
            Stream<ClaimRank> recalled = own.begun().isEmpty()
                    ? Stream.empty()
                    : fleet.ofEarlierRelease().stream()
                            .flatMap(peer -> agesBy(peer).ranksOf(self));
            ClaimRankMerger decision = new ClaimRankMerger(
                    fleet, unranked.claims().all(), before.all(), stopped, complete, longDead);
            return RankedRoutes.of(told, decision.after(stored, recalled, memory.offers.longDead()));
        });
    }

    private Set<String> stoppedPassedNames(GoneNotes ledger) {
        StoppedContainerClaimRetention stopped = stopped();
        return ledger.of(members.self()).stream()
                .filter(one -> one.name().kind() == RouteClaimKey.Kind.PASSED
                        && stopped.keeps(one.name().id(), one.since()))
                .map(one -> one.name().id())
                .collect(Collectors.toSet());
    }

    /** Returns the nodes that have their state and have told all their claims. A node's first answer may lack its routes. */
    private Set<NodeName> complete(LocalRouteClaims own) {
        Set<NodeName> nodes = new HashSet<>();
        facts.peers().offers().forEach((peer, offers) -> {
            if (agesBy(peer).begun().isEmpty()
                    && (offers.isPresent() || !memory.offers.routes().containsKey(peer))) {
                nodes.add(peer);
            }
        });
        if (own.begun().isEmpty() && own.traefik().isRead() && !StateDirectoryLossRecovery.lacksContainers(facts)) {
            nodes.add(members.self());
        }
        return nodes;
    }

    private HostOwnershipTimestampReport agesBy(NodeName peer) {
        return facts.peers().ages().getOrDefault(peer, HostOwnershipTimestampReport.NONE);
    }

    GoneNotes ledger(LocalRouteClaims own, FleetRouteClaims before) {
        NodeName self = members.self();
        GoneState last = memory.gone;
        FleetRouteClaims claims = steps.of(
                        Own.class, List.of(self, own.offers(), own.containers()), () -> new Own(own.claims(self)))
                .claims();
        Optional<ContainerStates> docker = facts.own().docker().flatMap(LocalPublishedServices::states);
        boolean asksDocker = asksDocker();
        List<Object> routes = List.of(own.traefik().isRead(), own.traefik().missed());
        List<Object> known = List.of(last.ledger(), last.names(), last.expired(facts.now()));
        List<Object> inputs = List.of(members, facts.peers().gone(), before, claims, routes, docker, asksDocker, known);
        return steps.of(GoneNotes.class, inputs, () -> {
            List<GoneNote> missing = last.own(
                            self, before, claims, own.traefik(), docker, asksDocker, facts.now())
                    .after(last.ledger().of(self), facts.now());
            return last.ledger()
                    .after(self, missing, members.peers(), facts.peers().gone());
        });
    }

    private boolean asksDocker() {
        return files.settings().discovery().flatMap(DiscoverySettings::docker).isPresent();
    }

    private StoppedContainerClaimRetention stopped() {
        Set<String> kept = new HashSet<>(memory.gone.kept(members.self()));
        kept.addAll(memory.holders.kept());
        return new StoppedContainerClaimRetention(kept, facts.now());
    }

    private Map<String, List<InetAddress>> resolved() {
        return facts.links().hops().resolved();
    }
}
