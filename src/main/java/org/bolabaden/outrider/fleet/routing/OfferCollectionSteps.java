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
import org.bolabaden.outrider.fleet.discovery.LocalRouteOffers;
import org.bolabaden.outrider.fleet.discovery.PassthroughInputAdapter;
import org.bolabaden.outrider.fleet.discovery.passthrough.LocalSniClaims;
import org.bolabaden.outrider.fleet.docker.ContainerStates;
import org.bolabaden.outrider.fleet.docker.LabelClaims;
import org.bolabaden.outrider.fleet.docker.NodeContainers;
import org.bolabaden.outrider.fleet.gone.GoneNameLedger;
import org.bolabaden.outrider.fleet.gone.MissingName;
import org.bolabaden.outrider.fleet.gone.StoredClaimKey;
import org.bolabaden.outrider.fleet.holder.ClaimRank;
import org.bolabaden.outrider.fleet.holder.ClaimRankMerger;
import org.bolabaden.outrider.fleet.holder.FleetView;
import org.bolabaden.outrider.fleet.ownership.StoppedClaimRetention;
import org.bolabaden.outrider.fleet.routing.reports.ClaimAgeReport;
import org.bolabaden.outrider.fleet.routing.reports.ConfiguredNodes;
import org.bolabaden.outrider.fleet.routing.reports.FleetClaims;
import org.bolabaden.outrider.support.names.ClaimedHost;

/** The steps of {@link FleetRouting} that find what each node offers, and what it has ceased to offer. Pure. */
record OfferCollectionSteps(
        FleetRoutingInput facts,
        RoutingCarryOver memory,
        Configuration files,
        ConfiguredNodes members,
        RoutingStepCache steps) {

    private record Before(FleetClaims claims) {}

    private record Own(FleetClaims claims) {}

    private record Told(FleetClaims claims) {}

    /** Returns this node's claims at the last decision. */
    FleetClaims before() {
        OwnClaims last = memory.own;
        List<Object> inputs = List.of(members.self(), last.offers(), last.containers());
        return steps.of(Before.class, inputs, () -> new Before(last.claims(members.self())))
                .claims();
    }

    OwnClaims own(Optional<LocalSniClaims> names) {
        StoppedClaimRetention stopped = stopped();
        LocalRouteOffers routes = memory.own
                .traefik()
                .after(facts.own().traefik(), files, resolved(), facts.links().links(), stopped)
                .besideContainers(askedBelowPatterns());
        OwnClaims own = memory.own.after(
                routes,
                names,
                facts.own()
                        .docker()
                        .map(docker ->
                                docker.offersOf(place -> memory.holders.ledger().projectOn(members.self(), place))),
                stopped);
        return asksDocker() ? own : new OwnClaims(routes, own.passed(), List.of(), own.begun());
    }

    private List<ClaimedHost> askedBelowPatterns() {
        return files.registry()
                .discovery()
                .belowPatterns(facts.own().docker().flatMap(NodeContainers::states).stream()
                        .flatMap(states -> new LabelClaims(states.byRequest().keySet()).hosts()));
    }

    Optional<LocalSniClaims> ownNames() {
        return facts.own()
                .traefik()
                .map(reading -> steps.of(
                        LocalSniClaims.class,
                        List.of(reading.config(), reading.version(), reading.edge(), files, resolved()),
                        () -> PassthroughInputAdapter.own(reading, files, resolved())));
    }

    RankedOffers offers(OwnClaims own, FleetClaims before, GoneNameLedger ledger) {
        NodeName self = members.self();
        Set<NodeName> longDead = FleetOffers.overdue(facts.links().dead(), facts.now());
        Set<String> stopped = stoppedPassedNames(ledger);
        Set<NodeName> complete = complete(own);
        List<ClaimRank> stored = memory.holders.ledger().ranks();
        List<Object> ofSelf = List.of(own.offers(), own.containers(), own.begun(), stopped);
        List<Object> inputs =
                List.of(members, facts.peers(), ofSelf, stored, complete, longDead, memory.offers.overdue(facts.now()));
        FleetOffers told = steps.of(
                FleetOffers.class,
                inputs,
                () -> memory.offers.after(members, facts.peers(), own, longDead, facts.now()));
        Told unranked = steps.of(
                Told.class,
                List.of(told.routes(), told.containers()),
                () -> new Told(FleetClaims.of(told.routes(), told.containers())));
        return steps.of(RankedOffers.class, inputs, () -> {
            FleetView fleet = HolderStepResult.view(facts, members);
            Stream<ClaimRank> recalled = own.begun().isEmpty()
                    ? Stream.empty()
                    : fleet.ofEarlierRelease().stream()
                            .flatMap(peer -> agesBy(peer).ranksOf(self));
            ClaimRankMerger decision =
                    new ClaimRankMerger(fleet, unranked.claims().all(), before.all(), stopped, complete, longDead);
            return RankedOffers.of(told, decision.after(stored, recalled, memory.offers.longDead()));
        });
    }

    private Set<String> stoppedPassedNames(GoneNameLedger ledger) {
        StoppedClaimRetention stopped = stopped();
        return ledger.of(members.self()).stream()
                .filter(one -> one.name().kind() == StoredClaimKey.Kind.PASSED
                        && stopped.keeps(one.name().id(), one.since()))
                .map(one -> one.name().id())
                .collect(Collectors.toSet());
    }

    /** Returns the nodes that have their state and have told all their claims. A node's first answer may lack its routes. */
    private Set<NodeName> complete(OwnClaims own) {
        Set<NodeName> nodes = new HashSet<>();
        facts.peers().offers().forEach((peer, offers) -> {
            if (agesBy(peer).begun().isEmpty()
                    && (offers.isPresent() || !memory.offers.routes().containsKey(peer))) {
                nodes.add(peer);
            }
        });
        if (own.begun().isEmpty() && own.traefik().isRead() && !StateLossRecovery.lacksContainers(facts)) {
            nodes.add(members.self());
        }
        return nodes;
    }

    private ClaimAgeReport agesBy(NodeName peer) {
        return facts.peers().ages().getOrDefault(peer, ClaimAgeReport.NONE);
    }

    GoneNameLedger ledger(OwnClaims own, FleetClaims before) {
        NodeName self = members.self();
        GoneNamesState last = memory.gone;
        FleetClaims claims = steps.of(
                        Own.class, List.of(self, own.offers(), own.containers()), () -> new Own(own.claims(self)))
                .claims();
        Optional<ContainerStates> docker = facts.own().docker().flatMap(NodeContainers::states);
        boolean asksDocker = asksDocker();
        List<Object> routes = List.of(own.traefik().isRead(), own.traefik().missed());
        List<Object> known = List.of(last.ledger(), last.names(), last.expired(facts.now()));
        List<Object> inputs = List.of(members, facts.peers().gone(), before, claims, routes, docker, asksDocker, known);
        return steps.of(GoneNameLedger.class, inputs, () -> {
            List<MissingName> missing = last.own(self, before, claims, own.traefik(), docker, asksDocker, facts.now())
                    .after(last.ledger().of(self), facts.now());
            return last.ledger()
                    .after(self, missing, members.peers(), facts.peers().gone());
        });
    }

    private boolean asksDocker() {
        return files.settings().discovery().flatMap(DiscoverySettings::docker).isPresent();
    }

    private StoppedClaimRetention stopped() {
        Set<String> kept = new HashSet<>(memory.gone.kept(members.self()));
        kept.addAll(memory.holders.kept());
        return new StoppedClaimRetention(kept, facts.now());
    }

    private Map<String, List<InetAddress>> resolved() {
        return facts.links().hops().resolved();
    }
}
