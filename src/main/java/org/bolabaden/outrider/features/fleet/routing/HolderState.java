package org.bolabaden.outrider.features.fleet.routing;

import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.drain.Drain;
import org.bolabaden.outrider.core.health.drain.DrainTarget;
import org.bolabaden.outrider.features.fleet.holders.ClaimRank;
import org.bolabaden.outrider.features.fleet.holders.FleetView;
import org.bolabaden.outrider.features.fleet.holders.HolderCandidates;
import org.bolabaden.outrider.features.fleet.holders.HolderOutcome;
import org.bolabaden.outrider.features.fleet.holders.HolderReport;
import org.bolabaden.outrider.features.fleet.holders.HolderReporter;
import org.bolabaden.outrider.features.fleet.holders.HolderStep;
import org.bolabaden.outrider.features.fleet.holders.StoredHolders;
import org.bolabaden.outrider.features.fleet.holders.TurnHandovers;
import org.bolabaden.outrider.features.fleet.ownership.ClaimedPlace;
import org.bolabaden.outrider.features.fleet.reports.ConfiguredNodes;
import org.bolabaden.outrider.features.fleet.routing.saved.SavedRouting;
import org.bolabaden.outrider.features.fleet.routing.services.HolderCandidateCollector;

/**
 * The result of the step that decides the holders, which the next decision starts from. Immutable and pure.
 *
 * @param step empty before the first decision of this process
 * @param kept the ids of this node's stopped names that stay among its claims
 */
record HolderState(
        StoredHolders stored,
        Optional<HolderStep> step,
        HolderOutcome holders,
        HolderReport report,
        Set<String> kept,
        TurnHandovers handovers) {
    static HolderState restored(SavedRouting saved, NodeName self) {
        boolean ofEarlierRelease = saved.holders().equals(StoredHolders.UNSAVED)
                && !(saved.routes().isEmpty() && saved.containers().services().isEmpty());
        return of(
                ofEarlierRelease
                        ? StoredHolders.empty(StoredHolders.Knowledge.INHERITED)
                        : saved.holders().renaming(saved.owners().self().orElse(self), self));
    }

    private static HolderState of(StoredHolders stored) {
        return new HolderState(
                stored, Optional.empty(), HolderOutcome.NONE, HolderReport.EMPTY, Set.of(), TurnHandovers.NONE);
    }

    /**
     * Decides the holders.
     *
     * @param last the services of the last decision
     */
    HolderState after(
            FleetRoutingInput input,
            ConfiguredNodes nodes,
            HolderCandidateCollector collector,
            Optional<Registry> last,
            RoutingStepCache steps) {
        List<Boolean> read = List.of(
                StateDirectoryLossRecovery.lacksContainers(input),
                input.own().traefik().isPresent(),
                input.recovering());
        Map<ClaimedPlace, String> names = new HashMap<>();
        last.stream()
                .flatMap(registry -> registry.services().values().stream())
                .filter(service -> service.port().isPresent()
                        && collector.registry().service(service.name()).isEmpty())
                .forEach(service ->
                        names.put(ClaimedPlace.of(service), service.name().value()));
        HolderState next = steps.of(
                HolderState.class,
                List.of(
                        stored,
                        nodes,
                        collector,
                        names,
                        input.peers().holders(),
                        input.checked(),
                        input.drains(),
                        read),
                () -> decided(input, nodes, collector, names));
        return handovers.areUnderWay() || !next.stored.equals(stored) ? next.handingOver(this, input.now()) : next;
    }

    private HolderState handingOver(HolderState before, Instant now) {
        HolderStep decided = step.orElseThrow();
        TurnHandovers next = before.handovers.after(before.stored, decided, now);
        return new HolderState(stored, step, next.appliedTo(holders, decided), report, kept, next);
    }

    private HolderState decided(
            FleetRoutingInput input,
            ConfiguredNodes nodes,
            HolderCandidateCollector collector,
            Map<ClaimedPlace, String> names) {
        FleetView fleet = view(input, nodes);
        StoredHolders merged = stored.mergedWith(fleet);
        HolderCandidates candidates = collector.all(
                merged,
                !StateDirectoryLossRecovery.lacksContainers(input),
                input.own().traefik().isPresent());
        HolderStep next = HolderStep.of(
                new HolderStep.Before(stored, merged, names), fleet, candidates, input.checked(), collector::isRemoved);
        return new HolderState(
                next.stored(),
                Optional.of(next),
                next.holderOutcome(),
                next.report(),
                collector.kept(next),
                TurnHandovers.NONE);
    }

    static FleetView view(FleetRoutingInput input, ConfiguredNodes nodes) {

        Map<NodeName, Set<NodeName>> drained = new HashMap<>();
        for (Drain drain : input.drains().all()) {
            if (drain.target() instanceof DrainTarget.OfNode(NodeName node)) {
                drained.computeIfAbsent(node, _ -> new HashSet<>())
                        .add(input.configured().registry().nameOf(drain.by()));
            }
        }
        return new FleetView(
                nodes.self(),
                nodes.peers(),
                nodes.addresses(),
                input.peers().holders(),
                drained,
                input.recovering(),
                input.own().filtered());
    }

    HolderState with(List<ClaimRank> ranks) {
        return ranks.equals(stored.ranks())
                ? this
                : new HolderState(stored.with(ranks), step, holders, report, kept, handovers);
    }

    /** Moves these claims up. That counts, and is told, from the next decision on. */
    HolderState promoting(Map<ClaimRank.Of, Instant> heirs) {
        return heirs.isEmpty() ? this : with(stored.promoting(heirs).ranks());
    }

    Set<ClaimedPlace> toForget(String name) {
        return step.map(last -> last.toForget(name)).orElse(Set.of());
    }

    HolderState forgetting(Set<ClaimedPlace> places) {
        return new HolderState(stored.forgetting(places), step, holders, report, kept, handovers);
    }

    Stream<HolderReporter> reporter() {
        return step.map(HolderReporter::new).stream();
    }
}
