package org.bolabaden.outrider.features.fleet.holders;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.ownership.ClaimedPlace;

/**
 * Decides what this node writes into the record of a place. It writes only about its own containers, and counts no
 * votes.
 *
 * <ol>
 *   <li>A container without a rival holds the place. A holder is a rival until its own node has seen it removed.
 *   <li>A pool's record chose no data. So a copy that says {@code single} takes its place, and one without a label does
 *       while the pool's holder does not run.
 *   <li>A container that was refused gets the place only by {@code outrider forget}.
 *   <li>While the node {@linkplain StoredHolders#waits waits} for newer records, no place gets a new holder.
 * </ol>
 *
 * @param stored the stored records, merged with those of the peers
 * @param removedHere tells whether Docker no longer has a container of this node that asked for a place
 * @param names the name of the service at each port
 */
record HolderRules(
        StoredHolders stored,
        FleetView fleet,
        HolderCandidates candidates,
        BiPredicate<ClaimedPlace, ApplicationCopyId> removedHere,
        Map<ClaimedPlace, String> names) {

    /**
     * Returns the first record of a place; empty if it needs none, as a host does whose copies are a pool. It is a
     * guess until the container's node writes it. A node that has never heard a peer only guesses, so that it displaces
     * no holder later.
     */
    Optional<HolderRecord> first(ClaimedPlace place, Map<ClaimedPlace, HolderRecord> known, boolean inherited) {
        return known.values().stream()
                .filter(other -> other.place().host().equals(place.host())
                        && other.isAgreed()
                        && other.copyPolicy().isSingle()
                        && candidates.at(place).anyMatch(other::hasRouterOf))
                .max(Comparator.comparingLong(HolderRecord::term))
                .map(other -> other.at(place))
                .or(() -> candidates
                        .first(place)
                        .filter(_ -> needsRecord(place))
                        .map(first -> recorded(place, first, known, inherited)))
                .filter(first -> place.isPort() || candidates.copyPolicy(first).takesTurns());
    }

    private boolean needsRecord(ClaimedPlace place) {
        return place.isPort()
                || candidates.at(place).anyMatch(one -> one.copyPolicy().takesTurns());
    }

    private HolderRecord recorded(
            ClaimedPlace place, HolderCandidate first, Map<ClaimedPlace, HolderRecord> known, boolean inherited) {
        ApplicationCopyId id = new ApplicationCopyId(
                nodeOfApplication(first, known), first.id().application());
        boolean asked = fleet.hasAskedAll() && !stored.waits();
        boolean writes = asked
                && stored.hasHeardAPeer()
                && first.node().equals(fleet.self())
                && candidates.knowsOwn(place)
                && !mayRankBehindASilentNode(first);
        HolderRecord holder =
                HolderRecord.first(place, writes ? 1 : 0, id, first.copyPolicy(), HolderRecord.State.HOLDS);
        boolean early = inherited || (fleet.hasAskedAll() && stored.knowledge() != StoredHolders.Knowledge.LOST);
        return asked
                        || holder.equals(known.get(place))
                        || (early && !candidates.copyPolicy(holder).isSingle())
                        || (candidates.copyPolicy(holder) == CopyPolicy.ONE_PROJECT && !stored.mayHaveMissedAHolder())
                ? holder
                : HolderRecord.first(place, 0, id, first.copyPolicy(), HolderRecord.State.UNDECIDED);
    }

    /** A name that was contested before it had a holder has only ranks. The older rival keeps it while its node is silent. */
    private boolean mayRankBehindASilentNode(HolderCandidate candidate) {
        ClaimRank.Of claim = new ClaimRank.Of(candidate.claim());
        List<ClaimRank> ranks =
                stored.ranks().stream().filter(rank -> !rank.ended()).toList();
        return ranks.stream()
                .filter(own -> own.claim().equals(claim))
                .anyMatch(own -> ranks.stream()
                        .anyMatch(other -> other.since().isBefore(own.since())
                                && !fleet.hears(other.claim().node())));
    }

    /** A container that is a second copy at one place is so at a new one too, even if it asks for that one first. */
    private NodeName nodeOfApplication(HolderCandidate first, Map<ClaimedPlace, HolderRecord> known) {
        return candidates
                .siblings(first)
                .flatMap(sibling -> Stream.ofNullable(known.get(sibling.place()))
                        .filter(other -> other.isAgreed() || other.place().compareTo(first.place()) < 0)
                        .filter(other -> !outranks(sibling, other))
                        .filter(other -> other.state() != HolderRecord.State.FORGOTTEN
                                && (!other.hasEnded() || stored.hasRefused(other, sibling)))
                        .filter(other -> (other.hasCopy(sibling) || other.hasSingleProjectOf(sibling))
                                && candidates.copyPolicy(other).takesTurns()))
                .map(HolderRecord::node)
                .findFirst()
                .orElse(first.node());
    }

    /** Returns the record after what has happened to this node's containers. */
    HolderRecord after(HolderRecord holder) {
        if (!holder.isAgreed() || !candidates.knowsOwn(holder.place())) {
            return holder;
        }
        List<NodeName> listed = candidates.listedFor(holder.place());
        boolean givenUp =
                holder.state() == HolderRecord.State.FORGOTTEN || !(listed.isEmpty() || listed.contains(holder.node()));
        HolderRecord updated = !givenUp && holder.node().equals(fleet.self()) ? withOwnChanges(holder) : holder;
        return (givenUp ? heir(updated) : singleOfAPool(updated).or(() -> newcomer(updated)))
                .filter(next -> next.node().equals(fleet.self()) && !stored.waits())
                .map(next -> updated.succeededBy(next, inTurnAfter(updated, next)))
                .orElse(updated);
    }

    /** Traefik drops a router seconds after Docker has removed its container, so Docker's word counts. */
    private HolderRecord withOwnChanges(HolderRecord holder) {
        Optional<HolderCandidate> running = candidates
                .at(holder.place())
                .filter(candidate -> holder.is(candidate) && candidate.runs())
                .filter(candidate ->
                        holder.names().container().isEmpty() || !removedHere.test(holder.place(), candidate.id()))
                .min(Comparator.comparing(candidate ->
                        !candidate.container().equals(Optional.of(holder.names().container()))));
        if (running.isPresent()) {
            String name = names.getOrDefault(holder.place(), holder.service());
            return holder.confirmed(running.get(), name, rivals(holder, false));
        }
        boolean removed = removedHere.test(holder.place(), holder.id());
        return holder.hasEnded() ? holder : holder.refusing(rivals(holder, removed), removed);
    }

    /**
     * One list of Docker may show both the removal and a new container, as when a project is renamed. That one is no
     * rival. Nor is a container that was only created, which is the first step of a move.
     */
    private Set<ApplicationCopyId> rivals(HolderRecord holder, boolean removed) {
        Stream<ApplicationCopyId> present = candidates
                .at(holder.place())
                .filter(candidate -> candidate.hasRun() && candidates.isRival(holder, candidate))
                .filter(candidate -> !outranks(candidate, holder))
                .filter(candidate -> !removed || !candidate.node().equals(holder.node()))
                .map(HolderCandidate::id);
        Stream<ApplicationCopyId> earlier =
                holder.refused().stream().filter(id -> !fleet.hears(id.node()) || !candidates.hasLeft(holder, id));
        return Stream.concat(present, earlier).collect(Collectors.toSet());
    }

    /** A pool has a record only at its ports. At its hosts {@link HolderCandidates#first} makes the same choice. */
    private Optional<HolderCandidate> singleOfAPool(HolderRecord holder) {
        return candidates
                .at(holder.place())
                .filter(candidate -> outranks(candidate, holder) && candidate.lives())
                .findFirst();
    }

    private boolean outranks(HolderCandidate candidate, HolderRecord holder) {
        return candidate.copyPolicy().isSingle()
                && !holder.copyPolicy().takesTurns()
                && holder.hasCopy(candidate)
                && !holder.refuses(candidate)
                && candidates
                        .at(holder.place())
                        .filter(holder::is)
                        .noneMatch(own -> own.copyPolicy().takesTurns()
                                || (own.lives() && candidate.copyPolicy() != CopyPolicy.SINGLE));
    }

    /** Returns who follows a removed holder: another copy of its pool, or a container that was never refused. */
    private Optional<HolderCandidate> newcomer(HolderRecord holder) {
        return candidates
                .at(holder.place())
                .filter(candidate -> holder.hasEnded() && candidate.exists() && !holder.is(candidate))
                .filter(candidate -> !isUnlisted(holder, candidate))
                .filter(candidate -> !candidates.isRival(holder, candidate)
                        || (candidate.lives()
                                && !stored.hasRefused(holder, candidate)
                                && !candidates.waitsForACopy(holder, candidate)))
                .min(Comparator.comparing(candidate -> !holder.hasCopy(candidate)));
    }

    /** Traefik may have a router before Docker has told of its project, and keeps it for a moment after the removal. */
    private boolean isUnlisted(HolderRecord holder, HolderCandidate candidate) {
        return candidate.node().equals(fleet.self()) && removedHere.test(holder.place(), candidate.id());
    }

    /**
     * Returns who gets a place that the operator has given up: a copy before another application, and none of several
     * that may differ in their data.
     */
    private Optional<HolderCandidate> heir(HolderRecord holder) {
        List<HolderCandidate> living =
                candidates.at(holder.place()).filter(HolderCandidate::lives).toList();
        List<HolderCandidate> copies = living.stream().filter(holder::hasCopy).toList();
        List<HolderCandidate> among = copies.isEmpty() ? living : copies;
        boolean single =
                among.stream().anyMatch(candidate -> candidate.copyPolicy().isSingle());
        return among.stream()
                .filter(candidate -> among.stream()
                        .allMatch(other -> single
                                ? other.id().equals(candidate.id())
                                : (!copies.isEmpty()
                                        || other.isOf(candidate.id().application()))))
                .min(Comparator.comparing(
                        candidate -> !candidate.node().equals(holder.turn().node())));
    }

    /** A copy that stands in keeps the turn until the new holder passes its checks. */
    private NodeName inTurnAfter(HolderRecord holder, HolderCandidate next) {
        NodeName inTurn = holder.turn().node();
        boolean standsIn = holder.hasCopy(next)
                && !next.copyPolicy().isSingle()
                && candidates
                        .copiesOf(holder)
                        .anyMatch(candidate ->
                                candidate.node().equals(inTurn) && candidate.runs() && !holder.is(candidate));
        return standsIn ? inTurn : next.node();
    }
}
