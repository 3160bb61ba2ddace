package org.bolabaden.outrider.features.fleet.holders;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.ownership.ClaimedPlace;

/**
 * The containers of all nodes that ask for places, and how far this node knows its own.
 *
 * @param byPlace each list has the oldest first
 * @param listed the nodes that services.yaml gives a host to, in its order
 * @param dockerRead false until Docker has answered this process, if it is asked
 * @param traefikRead false until Traefik has answered this process
 */
public record HolderCandidates(
        Map<ClaimedPlace, List<HolderCandidate>> byPlace,
        Map<ClaimedPlace, List<NodeName>> listed,
        boolean dockerRead,
        boolean traefikRead) {
    /**
     * Groups the containers by place. A router with one holder is one application whatever its rule says, so it competes
     * at each rule that it has on any node, or has a record for.
     */
    public static Map<ClaimedPlace, List<HolderCandidate>> grouped(
            Stream<HolderCandidate> all, Collection<HolderRecord> records) {
        List<HolderCandidate> candidates = all.toList();
        Map<String, List<HolderCandidate>> byHost = candidates.stream()
                .collect(Collectors.groupingBy(one -> one.claim().host().text()));
        Map<String, List<HolderRecord>> recordsByHost = records.stream()
                .collect(Collectors.groupingBy(holder -> holder.place().host()));
        Map<ClaimedPlace, List<HolderCandidate>> byPlace = new TreeMap<>();
        for (HolderCandidate candidate : candidates) {
            String host = candidate.claim().host().text();
            Stream<ClaimedPlace> claimed = byHost.getOrDefault(host, List.of()).stream()
                    .filter(other -> (candidate.copyPolicy().isSingle()
                                    || other.copyPolicy().isSingle())
                            && candidate.hasRouter(other.place(), other.id()))
                    .map(HolderCandidate::place);
            Stream<ClaimedPlace> recorded = recordsByHost.getOrDefault(host, List.of()).stream()
                    .filter(holder -> holder.copyPolicy().isSingle() && holder.hasRouterOf(candidate))
                    .map(HolderRecord::place);
            Stream.concat(Stream.of(candidate.place()), Stream.concat(claimed, recorded))
                    .distinct()
                    .forEach(place -> byPlace.computeIfAbsent(place, _ -> new ArrayList<>())
                            .add(candidate));
        }
        byPlace.values().forEach(rivals -> rivals.sort(HolderCandidate.OLDEST_FIRST));
        return new LinkedHashMap<>(byPlace);
    }

    Stream<HolderCandidate> at(ClaimedPlace place) {
        return byPlace.getOrDefault(place, List.of()).stream();
    }

    List<NodeName> listedFor(ClaimedPlace place) {
        return listed.getOrDefault(place, List.of());
    }

    /** Returns true if this process has seen which of its node's containers ask for the place. */
    boolean knowsOwn(ClaimedPlace place) {
        return dockerRead && (traefikRead || place.isByOwnLabel());
    }

    /** Returns what the same container asks for at other places. */
    Stream<HolderCandidate> siblings(HolderCandidate own) {
        return own.container().isEmpty()
                ? Stream.empty()
                : byPlace.values().stream()
                        .flatMap(List::stream)
                        .filter(other -> other.container().equals(own.container())
                                && !other.place().equals(own.place()));
    }

    /** Returns the holder's container and its copies on other nodes. */
    Stream<HolderCandidate> copiesOf(HolderRecord holder) {
        return at(holder.place()).filter(holder::hasCopy);
    }

    /** Returns the strictest word that the holder has had, or that a running copy has. */
    CopyPolicy copyPolicy(HolderRecord holder) {
        CopyPolicy strictest = holder.copyPolicy();
        for (HolderCandidate candidate : byPlace.getOrDefault(holder.place(), List.of())) {
            if (candidate.copyPolicy() != strictest && candidate.runs() && holder.hasCopy(candidate)) {
                strictest = strictest.stricter(candidate.copyPolicy());
            }
        }
        return strictest;
    }

    /** Returns true for a container that does not share the holder's clients. */
    boolean isRival(HolderRecord holder, HolderCandidate candidate) {
        return !holder.is(candidate)
                && (copyPolicy(holder).takesTurns() || (holder.place().isPort() && !holder.hasCopy(candidate)));
    }

    /** Returns true for another application, while a copy is left that serves in place of the holder. */
    boolean waitsForACopy(HolderRecord holder, HolderCandidate candidate) {
        return !holder.hasCopy(candidate)
                && !copyPolicy(holder).isSingle()
                && copiesOf(holder).anyMatch(HolderCandidate::exists);
    }

    /**
     * Returns true if a refused container is gone for good: the holder runs, and the claim has lapsed that outlasts a
     * removal by ten minutes. A second project at a host name of the holder's node has no claim of its own, and stays
     * refused.
     */
    boolean hasLeft(HolderRecord holder, ApplicationCopyId refused) {
        return (holder.place().isPort() || !refused.node().equals(holder.node()))
                && at(holder.place()).anyMatch(candidate -> holder.is(candidate) && candidate.lives())
                && at(holder.place()).noneMatch(candidate -> refused.covers(candidate.id()));
    }

    /**
     * Returns who holds a place that has no record: the oldest container that says {@code single}. Otherwise it is a copy
     * of the oldest application, or one that was started after that application had ended. Copies that have shared their
     * clients so far leave the place to one that runs.
     */
    Optional<HolderCandidate> first(ClaimedPlace place) {
        List<HolderCandidate> existing =
                at(place).filter(HolderCandidate::exists).toList();
        if (existing.isEmpty()) {
            return Optional.empty();
        }
        List<HolderCandidate> unlabelled = existing.stream()
                .filter(one -> !place.isPort() && one.copyPolicy() == CopyPolicy.ONE_PROJECT)
                .toList();
        List<HolderCandidate> rivals = at(place)
                .filter(candidate -> unlabelled.isEmpty()
                        || (candidate.exists() && unlabelled.stream().anyMatch(candidate::isRivalOf)))
                .toList();
        List<HolderCandidate> copies = rivals.stream()
                .filter(candidate -> candidate.isOf(rivals.getFirst().id().application()))
                .toList();
        return Stream.of(
                        existing.stream().filter(candidate -> candidate.copyPolicy() == CopyPolicy.SINGLE),
                        copies.stream()
                                .filter(copy -> unlabelled.contains(copy) || (!unlabelled.isEmpty() && copy.lives())),
                        rivals.stream()
                                .filter(candidate ->
                                        candidate.lives() && copies.stream().allMatch(candidate::beganAfter)),
                        copies.stream().filter(HolderCandidate::exists),
                        copies.stream())
                .flatMap(some -> some)
                .findFirst();
    }

    /** Returns true if an older container of another project runs on the same node. Traefik would mix the two. */
    boolean comesSecondOnItsNode(HolderCandidate candidate) {
        return at(candidate.place())
                .filter(other -> other.runs() && other.node().equals(candidate.node()))
                .limit(1)
                .anyMatch(first ->
                        !first.id().application().hasProjectOf(candidate.id().application()));
    }
}
