package org.bolabaden.outrider.fleet.routing;

import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.election.ElectionCandidates;
import org.bolabaden.outrider.fleet.election.ElectionNodeStates;
import org.bolabaden.outrider.fleet.election.ElectionOutcome;
import org.bolabaden.outrider.fleet.election.HostClaimPrecedence;
import org.bolabaden.outrider.fleet.election.RouteHolderElection;
import org.bolabaden.outrider.fleet.election.RouteHolderElectionReport;
import org.bolabaden.outrider.fleet.election.RouteHolderElectionReporter;
import org.bolabaden.outrider.fleet.election.StoredRouteHolders;
import org.bolabaden.outrider.fleet.ownership.PortOrHostName;
import org.bolabaden.outrider.fleet.routing.reports.ConfiguredNodes;
import org.bolabaden.outrider.fleet.routing.saved.SavedRouting;
import org.bolabaden.outrider.fleet.routing.services.ElectionCandidateCollector;
import org.bolabaden.outrider.health.drain.Drain;
import org.bolabaden.outrider.health.drain.DrainTarget;

/**
 * The result of the step that decides the holders, which the next decision starts from. Immutable and pure.
 *
 * @param decision empty before the first decision of this process
 * @param kept the ids of this node's stopped names that stay among its offers
 */
record RouteHolderElectionState(
        StoredRouteHolders ledger,
        Optional<RouteHolderElection> decision,
        ElectionOutcome holdings,
        RouteHolderElectionReport report,
        Set<String> kept) {
    static RouteHolderElectionState restored(SavedRouting saved, NodeName self) {
        boolean ofEarlierRelease = saved.holders().equals(StoredRouteHolders.UNSAVED)
                && !(saved.routes().isEmpty() && saved.containers().services().isEmpty());
        return of(
                ofEarlierRelease
                        ? StoredRouteHolders.empty(StoredRouteHolders.Knowledge.INHERITED)
                        : saved.holders().renaming(saved.owners().self().orElse(self), self));
    }

    private static RouteHolderElectionState of(StoredRouteHolders ledger) {
        return new RouteHolderElectionState(
                ledger, Optional.empty(), ElectionOutcome.NONE, RouteHolderElectionReport.EMPTY, Set.of());
    }

    /**
     * Decides the holders.
     *
     * @param last the services of the last decision
     */
    RouteHolderElectionState after(
            FleetRoutingInput facts,
            ConfiguredNodes members,
            ElectionCandidateCollector offers,
            Optional<Registry> last,
            RoutingStepCache steps) {
        List<Boolean> read = List.of(
                StateDirectoryLossRecovery.lacksContainers(facts),
                facts.own().traefik().isPresent(),
                facts.recovering());
        return steps.of(
                RouteHolderElectionState.class,
                List.of(this, members, offers, last, facts.peers().holders(), facts.checked(), facts.drains(), read),
                () -> decided(facts, members, offers, last));
    }

    private RouteHolderElectionState decided(
            FleetRoutingInput facts,
            ConfiguredNodes members,
            ElectionCandidateCollector offers,
            Optional<Registry> last) {
        ElectionNodeStates fleet = view(facts, members);
        ElectionCandidates contenders = offers.all(
                ledger.hearing(fleet),
                !StateDirectoryLossRecovery.lacksContainers(facts),
                facts.own().traefik().isPresent());
        Map<PortOrHostName, String> names = new HashMap<>();
        last.stream()
                .flatMap(registry -> registry.services().values().stream())
                .filter(service -> service.port().isPresent()
                        && offers.files().service(service.name()).isEmpty())
                .forEach(service ->
                        names.put(PortOrHostName.of(service), service.name().value()));
        RouteHolderElection next = RouteHolderElection.of(
                new RouteHolderElection.Before(ledger, names), fleet, contenders, facts.checked(), offers::isRemoved);
        return new RouteHolderElectionState(
                next.ledger(), Optional.of(next), next.holdings(), next.report(), offers.kept(next));
    }

    static ElectionNodeStates view(FleetRoutingInput facts, ConfiguredNodes members) {
        Map<NodeName, String> addresses = new HashMap<>();
        members.nodes().forEach((name, node) -> node.address().ifPresent(address -> addresses.put(name, address)));

        Map<NodeName, Set<NodeName>> drained = new HashMap<>();
        for (Drain drain : facts.drains().all()) {
            if (drain.target() instanceof DrainTarget.OfNode(NodeName node)) {
                drained.computeIfAbsent(node, _ -> new HashSet<>())
                        .add(facts.files().registry().nameOf(drain.by()));
            }
        }
        return new ElectionNodeStates(
                members.self(), members.peers(), addresses, facts.peers().holders(), drained, facts.recovering());
    }

    RouteHolderElectionState with(List<HostClaimPrecedence> ranks) {
        return ranks.equals(ledger.ranks())
                ? this
                : new RouteHolderElectionState(ledger.with(ranks), decision, holdings, report, kept);
    }

    /** Moves these claims up. That counts, and is told, from the next decision on. */
    RouteHolderElectionState promoting(Map<HostClaimPrecedence.Of, Instant> heirs) {
        return heirs.isEmpty() ? this : with(ledger.promoting(heirs).ranks());
    }

    Set<PortOrHostName> toForget(String name) {
        return decision.map(last -> last.toForget(name)).orElse(Set.of());
    }

    RouteHolderElectionState forgetting(Set<PortOrHostName> places) {
        return new RouteHolderElectionState(ledger.forgetting(places), decision, holdings, report, kept);
    }

    Stream<RouteHolderElectionReporter> findings() {
        return decision.map(RouteHolderElectionReporter::new).stream();
    }
}
