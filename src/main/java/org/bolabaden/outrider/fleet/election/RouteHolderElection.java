package org.bolabaden.outrider.fleet.election;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.ElectedActiveReplica;
import org.bolabaden.outrider.config.registry.routes.ReplicaTrafficPolicy;
import org.bolabaden.outrider.fleet.ownership.PortOrHostName;

/**
 * One step of the routing decision: it merges the peers' records with the stored ones, and adds what this node may decide.
 *
 * @param ledger the records to store
 * @param checked the results of this node's checks
 */
public record RouteHolderElection(
        StoredRouteHolders ledger,
        ElectionNodeStates fleet,
        ElectionCandidates contenders,
        Map<ActiveCopyEligibility.Of, ActiveCopyEligibility> checked) {
    /** Records of places that nothing asks for outvote a node that returns with older ones. Previews would add to them without end. */
    static final int MAX_ENDED = 500;

    /**
     * What the step needs beside the present facts.
     *
     * @param names the name that the last decision gave the service at each port
     */
    public record Before(StoredRouteHolders ledger, Map<PortOrHostName, String> names) {}

    /**
     * Decides the holders.
     *
     * @param removedHere tells whether Docker no longer has a container of this node that asked for a place
     */
    public static RouteHolderElection of(
            Before before,
            ElectionNodeStates fleet,
            ElectionCandidates contenders,
            Map<ActiveCopyEligibility.Of, ActiveCopyEligibility> checked,
            BiPredicate<PortOrHostName, ApplicationCopyId> removedHere) {
        StoredRouteHolders heard = before.ledger().hearing(fleet);
        Map<PortOrHostName, RouteHolderRecord> all = new TreeMap<>(heard.holders());
        all.values()
                .removeIf(holder -> !holder.isAgreed() && !contenders.byPlace().containsKey(holder.place()));
        RouteHolderElectionRules rules =
                new RouteHolderElectionRules(heard, fleet, contenders, removedHere, before.names());
        boolean inherited = before.ledger().knowledge() == StoredRouteHolders.Knowledge.INHERITED;
        for (PortOrHostName place : contenders.byPlace().keySet()) {
            RouteHolderRecord known = all.get(place);
            if (known == null || !known.isAgreed()) {
                rules.first(place, all, inherited)
                        .ifPresentOrElse(holder -> all.put(place, holder), () -> all.remove(place));
            }
        }
        if (fleet.hasAskedAll()) {

            ActiveCopyElection turns = new ActiveCopyElection(fleet, contenders, checked, heard.hasReturned());
            all.replaceAll((_, holder) -> rules.after(holder));
            all.replaceAll((_, holder) -> turns.applyTo(holder) ? turns.after(holder) : holder);
        }
        all.values().stream()
                .filter(holder -> holder.hasEnded() && !contenders.byPlace().containsKey(holder.place()))
                .skip(MAX_ENDED)
                .map(RouteHolderRecord::place)
                .toList()
                .forEach(all::remove);
        RouteHolderElection decided =
                new RouteHolderElection(heard.with(all, heard.notes()), fleet, contenders, checked);
        return new RouteHolderElection(
                heard.with(all, new CandidateContainerStatusUpdater(before.ledger(), decided).all()),
                fleet,
                contenders,
                checked);
    }

    ActiveCopyElection turns() {
        return new ActiveCopyElection(fleet, contenders, checked, ledger.hasReturned());
    }

    Stream<RouteHolderRecord> holders() {
        return ledger.holders().values().stream();
    }

    /** Returns true if this node hears no peer, and has not caught up with them since its boot or the loss of its records. */
    boolean isAlone() {
        return ledger.knowledge() != StoredRouteHolders.Knowledge.INFORMED
                && fleet.peers().stream().noneMatch(fleet::hears);
    }

    public RouteHolderElectionReport report() {
        List<RouteHolderRecord> agreed =
                holders().filter(RouteHolderRecord::isAgreed).toList();
        List<CandidateContainerStatus> own = ledger.notes().stream()
                .filter(note -> note.id().node().equals(fleet.self()))
                .toList();
        boolean unsure = ledger.isUnsure();
        return agreed.isEmpty() && ledger.ranks().isEmpty() && !unsure
                ? RouteHolderElectionReport.EMPTY
                : new RouteHolderElectionReport(
                        agreed, ledger.ranks(), ledger.addresses(), turns().toTell(agreed), own, unsure);
    }

    /** Returns what follows for the services. */
    public ElectionOutcome holdings() {
        return new ElectionOutcome(holders()
                .filter(holder -> contenders.byPlace().containsKey(holder.place()))
                .collect(Collectors.toMap(RouteHolderRecord::place, this::holding)));
    }

    private ElectionOutcome.Holding holding(RouteHolderRecord holder) {
        Map<ApplicationCopyId, ElectionOutcome.Refused> refused = new HashMap<>();
        contenders
                .at(holder.place())
                .filter(one -> refuses(holder, one))
                .forEach(one -> refused.put(
                        one.offerId(),
                        new ElectionOutcome.Refused(
                                holder.hasCopy(one) && holder.standing() != RouteHolderRecord.Standing.UNDECIDED,
                                new RouteHolderStatusText(this, holder).whyRefused(one))));
        // Traefik has one router for two projects of a node. It stays open while the holder is one of them.
        contenders
                .at(holder.place())
                .filter(one -> !refuses(holder, one))
                .forEach(one -> refused.remove(one.offerId()));
        ReplicaTrafficPolicy word = contenders.word(holder);
        Optional<ElectedActiveReplica> turn = turn(holder, word);
        return new ElectionOutcome.Holding(
                word,
                holder.service(),
                refused,
                turn,
                turn.isPresent() ? turns().order(holder).toList() : List.of());
    }

    /** Rivals for a host that is not {@code single} are left to the rules for names, which know their guards and priorities. */
    boolean refuses(RouteHolderRecord holder, ElectionCandidate one) {
        if (contenders.word(holder).isSingle()) {
            return !holder.is(one)
                    || (!holder.isServed() && (one.runs() || one.ended().isEmpty()));
        }
        return holder.place().isPort()
                && (!holder.hasCopy(one) || holder.standing() == RouteHolderRecord.Standing.UNDECIDED);
    }

    /** Nodes of an earlier release go by their own checks, so all nodes do while the fleet has one. */
    private Optional<ElectedActiveReplica> turn(RouteHolderRecord holder, ReplicaTrafficPolicy word) {
        if (mayBeReplaced(holder)) {
            return Optional.of(ElectedActiveReplica.none(RouteHolderStatusText.WAITS));
        }
        if (word.isSingle()) {
            return Optional.of(
                    holder.isServed()
                            ? new ElectedActiveReplica(
                                    Optional.of(holder.node()),
                                    "",
                                    !fleet.peers().isEmpty())
                            : ElectedActiveReplica.none(new RouteHolderStatusText(this, holder).state()));
        }
        if (!turns().applyTo(holder) || !fleet.ofEarlierRelease().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                turns().mayBeOutvoted(holder)
                        ? ElectedActiveReplica.none(RouteHolderStatusText.OUTVOTED)
                        : ElectedActiveReplica.of(holder.turn().node()));
    }

    /** Returns true while a {@code single} holder waits for the peers' records. Another node's Traefik refuses its old copy by itself. */
    boolean mayBeReplaced(RouteHolderRecord holder) {
        return ledger.waits()
                && (holder.place().isByOwnLabel() || holder.node().equals(fleet.self()))
                && contenders.word(holder).isSingle();
    }

    /** Returns true if a stopped container has to stay among its node's offers, because it must not count as new when it starts again. */
    public boolean remembers(PortOrHostName place, ApplicationCopyId id) {
        RouteHolderRecord holder = ledger.holders().get(place);
        return holder != null
                && contenders
                        .at(place)
                        .anyMatch(one -> one.offerId().equals(id)
                                && one.isStopped()
                                && (contenders.word(holder).takesTurns() || refuses(holder, one)));
    }

    /** Returns the places that {@code outrider forget} gives up for a service, a host or a port: none whose holder runs. */
    public Set<PortOrHostName> toForget(String name) {
        List<RouteHolderRecord> called = holders()
                .filter(holder -> new RouteHolderStatusText(this, holder).isCalled(name))
                .toList();
        return called.stream()
                .filter(this::canBeForgotten)
                .flatMap(holder -> holders()
                        .filter(other ->
                                other.equals(holder) || (other.sharesContainerWith(holder) && canBeForgotten(other))))
                .map(RouteHolderRecord::place)
                .collect(Collectors.toSet());
    }

    boolean canBeForgotten(RouteHolderRecord holder) {
        boolean pool = !contenders.word(holder).takesTurns();
        return switch (holder.standing()) {
            case HOLDS -> contenders.copiesOf(holder).noneMatch(one -> one.lives() && (pool || holder.is(one)));
            case REMOVED -> contenders.at(holder.place()).anyMatch(ElectionCandidate::exists);
            case FORGOTTEN, UNDECIDED -> false;
        };
    }
}
