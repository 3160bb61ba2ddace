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
import org.bolabaden.outrider.fleet.holder.ClaimRank;
import org.bolabaden.outrider.fleet.holder.ElectionCandidates;
import org.bolabaden.outrider.fleet.holder.ElectionOutcome;
import org.bolabaden.outrider.fleet.holder.FleetView;
import org.bolabaden.outrider.fleet.holder.HolderElection;
import org.bolabaden.outrider.fleet.holder.HolderElectionReporter;
import org.bolabaden.outrider.fleet.holder.HolderLedger;
import org.bolabaden.outrider.fleet.holder.HolderReport;
import org.bolabaden.outrider.fleet.ownership.PortOrName;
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
record HolderStepResult(
        HolderLedger ledger,
        Optional<HolderElection> decision,
        ElectionOutcome holdings,
        HolderReport report,
        Set<String> kept) {
    static HolderStepResult restored(SavedRouting saved, NodeName self) {
        boolean ofEarlierRelease = saved.holders().equals(HolderLedger.UNSAVED)
                && !(saved.routes().isEmpty() && saved.containers().services().isEmpty());
        return of(
                ofEarlierRelease
                        ? HolderLedger.empty(HolderLedger.Knowledge.INHERITED)
                        : saved.holders().renaming(saved.owners().self().orElse(self), self));
    }

    private static HolderStepResult of(HolderLedger ledger) {
        return new HolderStepResult(ledger, Optional.empty(), ElectionOutcome.NONE, HolderReport.EMPTY, Set.of());
    }

    /**
     * Decides the holders.
     *
     * @param last the services of the last decision
     */
    HolderStepResult after(
            FleetRoutingInput facts,
            ConfiguredNodes members,
            ElectionCandidateCollector offers,
            Optional<Registry> last,
            RoutingStepCache steps) {
        List<Boolean> read = List.of(
                StateLossRecovery.lacksContainers(facts), facts.own().traefik().isPresent(), facts.recovering());
        return steps.of(
                HolderStepResult.class,
                List.of(this, members, offers, last, facts.peers().holders(), facts.checked(), facts.drains(), read),
                () -> decided(facts, members, offers, last));
    }

    private HolderStepResult decided(
            FleetRoutingInput facts,
            ConfiguredNodes members,
            ElectionCandidateCollector offers,
            Optional<Registry> last) {
        FleetView fleet = view(facts, members);
        ElectionCandidates contenders = offers.all(
                ledger.hearing(fleet),
                !StateLossRecovery.lacksContainers(facts),
                facts.own().traefik().isPresent());
        Map<PortOrName, String> names = new HashMap<>();
        last.stream()
                .flatMap(registry -> registry.services().values().stream())
                .filter(service -> service.port().isPresent()
                        && offers.files().service(service.name()).isEmpty())
                .forEach(service ->
                        names.put(PortOrName.of(service), service.name().value()));
        HolderElection next = HolderElection.of(
                new HolderElection.Before(ledger, names), fleet, contenders, facts.checked(), offers::isRemoved);
        return new HolderStepResult(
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

    HolderStepResult with(List<ClaimRank> ranks) {
        return ranks.equals(ledger.ranks())
                ? this
                : new HolderStepResult(ledger.with(ranks), decision, holdings, report, kept);
    }

    /** Moves these claims up. That counts, and is told, from the next decision on. */
    HolderStepResult promoting(Map<ClaimRank.Of, Instant> heirs) {
        return heirs.isEmpty() ? this : with(ledger.promoting(heirs).ranks());
    }

    Set<PortOrName> toForget(String name) {
        return decision.map(last -> last.toForget(name)).orElse(Set.of());
    }

    HolderStepResult forgetting(Set<PortOrName> places) {
        return new HolderStepResult(ledger.forgetting(places), decision, holdings, report, kept);
    }

    Stream<HolderElectionReporter> findings() {
        return decision.map(HolderElectionReporter::new).stream();
    }
}
