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
import org.bolabaden.outrider.fleet.holders.HolderCandidates;
import org.bolabaden.outrider.fleet.holders.FleetView;
import org.bolabaden.outrider.fleet.holders.HolderOutcome;
import org.bolabaden.outrider.fleet.holders.ClaimRank;
import org.bolabaden.outrider.fleet.holders.HolderStep;
import org.bolabaden.outrider.fleet.holders.HolderReport;
import org.bolabaden.outrider.fleet.holders.HolderReporter;
import org.bolabaden.outrider.fleet.holders.StoredHolders;
import org.bolabaden.outrider.fleet.ownership.ClaimedPlace;
import org.bolabaden.outrider.fleet.routing.reports.ConfiguredNodes;
import org.bolabaden.outrider.fleet.routing.saved.SavedRouting;
import org.bolabaden.outrider.fleet.routing.services.HolderCandidateCollector;
import org.bolabaden.outrider.health.drain.Drain;
import org.bolabaden.outrider.health.drain.DrainTarget;

/**
 * The result of the step that decides the holders, which the next decision starts from. Immutable and pure.
 *
 * @param decision empty before the first decision of this process
 * @param kept the ids of this node's stopped names that stay among its offers
 */
record HolderState(
        StoredHolders ledger,
        Optional<HolderStep> decision,
        HolderOutcome holdings,
        HolderReport report,
        Set<String> kept) {
    static HolderState restored(SavedRouting saved, NodeName self) {
        boolean ofEarlierRelease = saved.holders().equals(StoredHolders.UNSAVED)
                && !(saved.routes().isEmpty() && saved.containers().services().isEmpty());
        return of(
                ofEarlierRelease
                        ? StoredHolders.empty(StoredHolders.Knowledge.INHERITED)
                        : saved.holders().renaming(saved.owners().self().orElse(self), self));
    }

    private static HolderState of(StoredHolders ledger) {
        return new HolderState(
                ledger, Optional.empty(), HolderOutcome.NONE, HolderReport.EMPTY, Set.of());
    }

    /**
     * Decides the holders.
     *
     * @param last the services of the last decision
     */
    HolderState after(
            FleetRoutingInput facts,
            ConfiguredNodes members,
            HolderCandidateCollector offers,
            Optional<Registry> last,
            RoutingStepCache steps) {
        List<Boolean> read = List.of(
                StateDirectoryLossRecovery.lacksContainers(facts),
                facts.own().traefik().isPresent(),
                facts.recovering());
        return steps.of(
                HolderState.class,
                List.of(this, members, offers, last, facts.peers().holders(), facts.checked(), facts.drains(), read),
                () -> decided(facts, members, offers, last));
    }

    private HolderState decided(
            FleetRoutingInput facts,
            ConfiguredNodes members,
            HolderCandidateCollector offers,
            Optional<Registry> last) {
        FleetView fleet = view(facts, members);
        HolderCandidates contenders = offers.all(
                ledger.hearing(fleet),
                !StateDirectoryLossRecovery.lacksContainers(facts),
                facts.own().traefik().isPresent());
        Map<ClaimedPlace, String> names = new HashMap<>();
        last.stream()
                .flatMap(registry -> registry.services().values().stream())
                .filter(service -> service.port().isPresent()
                        && offers.files().service(service.name()).isEmpty())
                .forEach(service ->
                        names.put(ClaimedPlace.of(service), service.name().value()));
        HolderStep next = HolderStep.of(
                new HolderStep.Before(ledger, names), fleet, contenders, facts.checked(), offers::isRemoved);
        return new HolderState(
                next.ledger(), Optional.of(next), next.holdings(), next.report(), offers.kept(next));
    }

    static FleetView view(FleetRoutingInput facts, ConfiguredNodes members) {
        Map<NodeName, String> addresses = new HashMap<>();
        members.nodes().forEach((name, node) -> node.address().ifPresent(address -> addresses.put(name, address)));

        Map<NodeName, Set<NodeName>> drained = new HashMap<>();
        for (Drain drain : facts.drains().all()) {
            if (drain.target() instanceof DrainTarget.OfNode(NodeName node)) {
                drained.computeIfAbsent(node, _ -> new HashSet<>())
                        .add(facts.files().registry().nameOf(drain.by()));
            }
        }
        return new FleetView(
                members.self(), members.peers(), addresses, facts.peers().holders(), drained, facts.recovering());
    }

    HolderState with(List<ClaimRank> ranks) {
        return ranks.equals(ledger.ranks())
                ? this
                : new HolderState(ledger.with(ranks), decision, holdings, report, kept);
    }

    /** Moves these claims up. That counts, and is told, from the next decision on. */
    HolderState promoting(Map<ClaimRank.Of, Instant> heirs) {
        return heirs.isEmpty() ? this : with(ledger.promoting(heirs).ranks());
    }

    Set<ClaimedPlace> toForget(String name) {
        return decision.map(last -> last.toForget(name)).orElse(Set.of());
    }

    HolderState forgetting(Set<ClaimedPlace> places) {
        return new HolderState(ledger.forgetting(places), decision, holdings, report, kept);
    }

    Stream<HolderReporter> findings() {
        return decision.map(HolderReporter::new).stream();
    }
}
