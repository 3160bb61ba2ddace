package org.bolabaden.outrider.features.fleet.holders;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.ServiceTurn;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.features.fleet.ownership.ClaimedPlace;

/**
 * One step of the routing decision: it merges the peers' records with the stored ones, and adds what this node may
 * decide.
 *
 * @param stored the records to store
 * @param checked the results of this node's checks
 */
public record HolderStep(
        StoredHolders stored,
        FleetView fleet,
        HolderCandidates candidates,
        Map<TurnEligibility.Of, TurnEligibility> checked) {
    /**
     * Records of places that nothing asks for outvote a node that returns with older ones. Previews would add to them
     * without end.
     */
    static final int MAX_ENDED = 500;

    /**
     * What the step needs beside the present input.
     *
     * @param merged the stored records, merged with those of the peers
     * @param names the name that the last decision gave the service at each port
     */
    public record Before(StoredHolders stored, StoredHolders merged, Map<ClaimedPlace, String> names) {}

    /**
     * Decides the holders.
     *
     * @param removedHere tells whether Docker no longer has a container of this node that asked for a place
     */
    public static HolderStep of(
            Before before,
            FleetView fleet,
            HolderCandidates candidates,
            Map<TurnEligibility.Of, TurnEligibility> checked,
            BiPredicate<ClaimedPlace, ApplicationCopyId> removedHere) {
        StoredHolders merged = before.merged();
        Map<ClaimedPlace, HolderRecord> all = new TreeMap<>(merged.holders());
        all.values()
                .removeIf(holder -> !holder.isAgreed() && !candidates.byPlace().containsKey(holder.place()));
        HolderRules rules = new HolderRules(merged, fleet, candidates, removedHere, before.names());
        boolean inherited = before.stored().knowledge() == StoredHolders.Knowledge.INHERITED;
        for (ClaimedPlace place : candidates.byPlace().keySet()) {
            HolderRecord known = all.get(place);
            if (known == null || !known.isAgreed()) {
                rules.first(place, all, inherited)
                        .ifPresentOrElse(holder -> all.put(place, holder), () -> all.remove(place));
            }
        }
        if (fleet.hasAskedAll()) {

            TurnRules turns = new TurnRules(fleet, candidates, checked, merged.hasReturned());
            all.replaceAll((_, holder) -> rules.after(holder));
            all.replaceAll((_, holder) -> turns.applyTo(holder) ? turns.after(holder) : holder);
        }
        all.values().stream()
                .filter(holder -> holder.hasEnded() && !candidates.byPlace().containsKey(holder.place()))
                .skip(MAX_ENDED)
                .map(HolderRecord::place)
                .toList()
                .forEach(all::remove);
        HolderStep decided = new HolderStep(merged.with(all, merged.notes()), fleet, candidates, checked);
        return new HolderStep(
                merged.with(all, new CandidateContainerStatusUpdater(before.stored(), decided).all()),
                fleet,
                candidates,
                checked);
    }

    /** Returns a copy with the records of the peers' first answers, unless this step has them. It decides nothing. */
    public HolderStep afterFirstAnswers(FleetView answered) {
        return stored.waits() && !fleet.hasAskedAll()
                ? new HolderStep(stored.mergedWith(answered), answered, candidates, checked)
                : this;
    }

    TurnRules turns() {
        return new TurnRules(fleet, candidates, checked, stored.hasReturned());
    }

    Stream<HolderRecord> holders() {
        return stored.holders().values().stream();
    }

    /**
     * Returns true if this node hears no peer, and has not caught up with them since its boot or the loss of its
     * records.
     */
    boolean isAlone() {
        return stored.knowledge() != StoredHolders.Knowledge.INFORMED
                && fleet.peers().stream().noneMatch(fleet::hears);
    }

    public HolderReport report() {
        List<HolderRecord> agreed = holders().filter(HolderRecord::isAgreed).toList();
        List<CandidateContainerStatus> own = stored.notes().stream()
                .filter(note -> note.id().node().equals(fleet.self()))
                .toList();
        boolean unsure = stored.isUnsure();
        return agreed.isEmpty() && stored.ranks().isEmpty() && !unsure
                ? HolderReport.EMPTY
                : new HolderReport(agreed, stored.ranks(), stored.addresses(), turns().toReport(agreed), own, unsure);
    }

    /** Returns what follows for the services. */
    public HolderOutcome holderOutcome() {
        return new HolderOutcome(holders()
                .filter(holder -> candidates.byPlace().containsKey(holder.place()))
                .collect(Collectors.toMap(HolderRecord::place, this::decisionOn)));
    }

    private HolderOutcome.Decision decisionOn(HolderRecord holder) {
        Map<ApplicationCopyId, HolderOutcome.Refused> refused = new HashMap<>();
        candidates
                .at(holder.place())
                .filter(candidate -> refuses(holder, candidate))
                .forEach(candidate -> refused.put(
                        candidate.claimId(),
                        new HolderOutcome.Refused(
                                holder.hasCopy(candidate) && holder.state() != HolderRecord.State.UNDECIDED,
                                new HolderText(this, holder).whyRefused(candidate))));
        // Traefik has one router for two projects of a node. It stays open while the holder is one of them.
        candidates
                .at(holder.place())
                .filter(candidate -> !refuses(holder, candidate))
                .forEach(candidate -> refused.remove(candidate.claimId()));
        CopyPolicy copyPolicy = candidates.copyPolicy(holder);
        Optional<ServiceTurn> turn = turn(holder, copyPolicy);
        return new HolderOutcome.Decision(
                copyPolicy,
                holder.service(),
                refused,
                turn,
                turn.isPresent() ? turns().order(holder).toList() : List.of());
    }

    /**
     * Rivals for the host of a pool are left to the rules for names, which know their access control and priorities. So
     * is another application that says {@code pool}, such as a maintenance page, unless a label says {@code single}.
     */
    boolean refuses(HolderRecord holder, HolderCandidate candidate) {
        CopyPolicy copyPolicy = candidates.copyPolicy(holder);
        if (copyPolicy == CopyPolicy.ONE_PROJECT && !holder.place().isPort() && !holder.hasCopy(candidate)) {
            return false;
        }
        if (copyPolicy.isSingle()) {
            return !holder.is(candidate)
                    || (!holder.isServed()
                            && (candidate.runs() || candidate.ended().isEmpty()));
        }
        if (holder.place().isPort()) {
            return !holder.hasCopy(candidate) || holder.state() == HolderRecord.State.UNDECIDED;
        }
        return copyPolicy.standsIn()
                && !holder.place().isByOwnLabel()
                && candidate.node().equals(fleet.self())
                && candidates.comesSecondOnItsNode(candidate);
    }

    private Optional<ServiceTurn> turn(HolderRecord holder, CopyPolicy copyPolicy) {
        if (mayBeReplaced(holder)) {
            return Optional.of(ServiceTurn.none(HolderText.WAITS));
        }
        if (copyPolicy.isSingle()) {
            HolderText text = new HolderText(this, holder);

            return Optional.of(
                    holder.isServed()
                            ? new ServiceTurn(
                                    Optional.of(holder.node()),
                                    text.whyAlone(),
                                    !fleet.peers().isEmpty())
                            : ServiceTurn.none(text.description()));
        }
        if (!turns().applyTo(holder)) {
            return Optional.empty();
        }
        return Optional.of(
                turns().mayBeOutvoted(holder)
                        ? ServiceTurn.none(HolderText.OUTVOTED)
                        : ServiceTurn.of(holder.turn().node()));
    }

    /**
     * Returns true while a holder without stand-ins waits for the peers' records. Another node's Traefik refuses its old
     * copy by itself.
     */
    boolean mayBeReplaced(HolderRecord holder) {
        CopyPolicy copyPolicy = candidates.copyPolicy(holder);
        return (copyPolicy == CopyPolicy.ONE_PROJECT
                        ? stored.mayHaveMissedAHolder()
                        : stored.waits() && copyPolicy.isSingle())
                && (holder.place().isByOwnLabel() || holder.node().equals(fleet.self()));
    }

    /**
     * Returns true if a stopped container has to stay among its node's claims, because it must not count as new when it
     * starts again.
     */
    public boolean remembers(ClaimedPlace place, ApplicationCopyId id) {
        HolderRecord holder = stored.holders().get(place);
        return holder != null
                && candidates
                        .at(place)
                        .anyMatch(candidate -> candidate.claimId().equals(id)
                                && candidate.isStopped()
                                && (candidates.copyPolicy(holder).takesTurns() || refuses(holder, candidate)));
    }

    /**
     * Returns the places that {@code outrider forget} gives up for a service, a host or a port: none whose holder runs.
     */
    public Set<ClaimedPlace> toForget(String name) {
        List<HolderRecord> called = holders()
                .filter(holder -> new HolderText(this, holder).isCalled(name))
                .toList();
        return called.stream()
                .filter(this::canBeForgotten)
                .flatMap(holder -> holders()
                        .filter(other ->
                                other.equals(holder) || (other.sharesContainerWith(holder) && canBeForgotten(other))))
                .map(HolderRecord::place)
                .collect(Collectors.toSet());
    }

    boolean canBeForgotten(HolderRecord holder) {
        boolean pool = !candidates.copyPolicy(holder).takesTurns();
        return switch (holder.state()) {
            case HOLDS ->
                candidates.copiesOf(holder).noneMatch(candidate -> candidate.lives() && (pool || holder.is(candidate)));
            case REMOVED -> candidates.at(holder.place()).anyMatch(HolderCandidate::exists);
            case FORGOTTEN, UNDECIDED -> false;
        };
    }
}
