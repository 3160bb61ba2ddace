package org.bolabaden.outrider.fleet.holders;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.ServiceTurn;
import org.bolabaden.outrider.config.registry.routes.CopyPolicy;
import org.bolabaden.outrider.fleet.ownership.ClaimedPlace;

/**
 * One step of the routing decision: it merges the peers' records with the stored ones, and adds what this node may decide.
 *
 * @param ledger the records to store
 * @param checked the results of this node's checks
 */
public record HolderStep(
        StoredHolders ledger,
        FleetView fleet,
        HolderCandidates contenders,
        Map<TurnEligibility.Of, TurnEligibility> checked) {
    /** Records of places that nothing asks for outvote a node that returns with older ones. Previews would add to them without end. */
    static final int MAX_ENDED = 500;

    /**
     * What the step needs beside the present facts.
     *
     * @param names the name that the last decision gave the service at each port
     */
    public record Before(StoredHolders ledger, Map<ClaimedPlace, String> names) {}

    /**
     * Decides the holders.
     *
     * @param removedHere tells whether Docker no longer has a container of this node that asked for a place
     */
    public static HolderStep of(
            Before before,
            FleetView fleet,
            HolderCandidates contenders,
            Map<TurnEligibility.Of, TurnEligibility> checked,
            BiPredicate<ClaimedPlace, ApplicationCopyId> removedHere) {
        StoredHolders heard = before.ledger().hearing(fleet);
        Map<ClaimedPlace, HolderRecord> all = new TreeMap<>(heard.holders());
        all.values()
                .removeIf(holder -> !holder.isAgreed() && !contenders.byPlace().containsKey(holder.place()));
        HolderRules rules =
                new HolderRules(heard, fleet, contenders, removedHere, before.names());
        boolean inherited = before.ledger().knowledge() == StoredHolders.Knowledge.INHERITED;
        for (ClaimedPlace place : contenders.byPlace().keySet()) {
            HolderRecord known = all.get(place);
            if (known == null || !known.isAgreed()) {
                rules.first(place, all, inherited)
                        .ifPresentOrElse(holder -> all.put(place, holder), () -> all.remove(place));
            }
        }
        if (fleet.hasAskedAll()) {

            TurnRules turns = new TurnRules(fleet, contenders, checked, heard.hasReturned());
            all.replaceAll((_, holder) -> rules.after(holder));
            all.replaceAll((_, holder) -> turns.applyTo(holder) ? turns.after(holder) : holder);
        }
        all.values().stream()
                .filter(holder -> holder.hasEnded() && !contenders.byPlace().containsKey(holder.place()))
                .skip(MAX_ENDED)
                .map(HolderRecord::place)
                .toList()
                .forEach(all::remove);
        HolderStep decided =
                new HolderStep(heard.with(all, heard.notes()), fleet, contenders, checked);
        return new HolderStep(
                heard.with(all, new CandidateContainerStatusUpdater(before.ledger(), decided).all()),
                fleet,
                contenders,
                checked);
    }

    TurnRules turns() {
        return new TurnRules(fleet, contenders, checked, ledger.hasReturned());
    }

    Stream<HolderRecord> holders() {
        return ledger.holders().values().stream();
    }

    /** Returns true if this node hears no peer, and has not caught up with them since its boot or the loss of its records. */
    boolean isAlone() {
        return ledger.knowledge() != StoredHolders.Knowledge.INFORMED
                && fleet.peers().stream().noneMatch(fleet::hears);
    }

    public HolderReport report() {
        List<HolderRecord> agreed =
                holders().filter(HolderRecord::isAgreed).toList();
        List<CandidateContainerStatus> own = ledger.notes().stream()
                .filter(note -> note.id().node().equals(fleet.self()))
                .toList();
        boolean unsure = ledger.isUnsure();
        return agreed.isEmpty() && ledger.ranks().isEmpty() && !unsure
                ? HolderReport.EMPTY
                : new HolderReport(
                        agreed, ledger.ranks(), ledger.addresses(), turns().toTell(agreed), own, unsure);
    }

    /** Returns what follows for the services. */
    public HolderOutcome holdings() {
        return new HolderOutcome(holders()
                .filter(holder -> contenders.byPlace().containsKey(holder.place()))
                .collect(Collectors.toMap(HolderRecord::place, this::holding)));
    }

    private HolderOutcome.Holding holding(HolderRecord holder) {
        Map<ApplicationCopyId, HolderOutcome.Refused> refused = new HashMap<>();
        contenders
                .at(holder.place())
                .filter(one -> refuses(holder, one))
                .forEach(one -> refused.put(
                        one.offerId(),
                        new HolderOutcome.Refused(
                                holder.hasCopy(one) && holder.standing() != HolderRecord.Standing.UNDECIDED,
                                new HolderText(this, holder).whyRefused(one))));
        // Traefik has one router for two projects of a node. It stays open while the holder is one of them.
        contenders
                .at(holder.place())
                .filter(one -> !refuses(holder, one))
                .forEach(one -> refused.remove(one.offerId()));
        CopyPolicy word = contenders.word(holder);
        Optional<ServiceTurn> turn = turn(holder, word);
        return new HolderOutcome.Holding(
                word,
                holder.service(),
                refused,
                turn,
                turn.isPresent() ? turns().order(holder).toList() : List.of());
    }

    /** Rivals for a host that is not {@code single} are left to the rules for names, which know their guards and priorities. */
    boolean refuses(HolderRecord holder, HolderCandidate one) {
        if (contenders.word(holder).isSingle()) {
            return !holder.is(one)
                    || (!holder.isServed() && (one.runs() || one.ended().isEmpty()));
        }
        return holder.place().isPort()
                && (!holder.hasCopy(one) || holder.standing() == HolderRecord.Standing.UNDECIDED);
    }

    /** Nodes of an earlier release go by their own checks, so all nodes do while the fleet has one. */
    private Optional<ServiceTurn> turn(HolderRecord holder, CopyPolicy word) {
        if (mayBeReplaced(holder)) {
            return Optional.of(ServiceTurn.none(HolderText.WAITS));
        }
        if (word.isSingle()) {
            return Optional.of(
                    holder.isServed()
                            ? new ServiceTurn(
                                    Optional.of(holder.node()),
                                    "",
                                    !fleet.peers().isEmpty())
                            : ServiceTurn.none(new HolderText(this, holder).state()));
        }
        if (!turns().applyTo(holder) || !fleet.ofEarlierRelease().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                turns().mayBeOutvoted(holder)
                        ? ServiceTurn.none(HolderText.OUTVOTED)
                        : ServiceTurn.of(holder.turn().node()));
    }

    /** Returns true while a {@code single} holder waits for the peers' records. Another node's Traefik refuses its old copy by itself. */
    boolean mayBeReplaced(HolderRecord holder) {
        return ledger.waits()
                && (holder.place().isByOwnLabel() || holder.node().equals(fleet.self()))
                && contenders.word(holder).isSingle();
    }

    /** Returns true if a stopped container has to stay among its node's offers, because it must not count as new when it starts again. */
    public boolean remembers(ClaimedPlace place, ApplicationCopyId id) {
        HolderRecord holder = ledger.holders().get(place);
        return holder != null
                && contenders
                        .at(place)
                        .anyMatch(one -> one.offerId().equals(id)
                                && one.isStopped()
                                && (contenders.word(holder).takesTurns() || refuses(holder, one)));
    }

    /** Returns the places that {@code outrider forget} gives up for a service, a host or a port: none whose holder runs. */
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
        boolean pool = !contenders.word(holder).takesTurns();
        return switch (holder.standing()) {
            case HOLDS -> contenders.copiesOf(holder).noneMatch(one -> one.lives() && (pool || holder.is(one)));
            case REMOVED -> contenders.at(holder.place()).anyMatch(HolderCandidate::exists);
            case FORGOTTEN, UNDECIDED -> false;
        };
    }
}
