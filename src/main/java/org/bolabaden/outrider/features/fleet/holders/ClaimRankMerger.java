package org.bolabaden.outrider.features.fleet.holders;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.ownership.RouteClaim;

/**
 * Merges the peers' ranks with the stored ones, and adds what this node may decide.
 *
 * <p>A node ranks its own claims, and ends the rank of one that it no longer has. Any node notes the rivals that it
 * sees, so a holder keeps its name even if its Outrider was off when the rival came. A new claim goes behind the first,
 * whatever the clocks say.
 *
 * @param claims the claims of all nodes, the stopped ones included
 * @param ownBefore this node's claims at the last decision
 * @param ownStopped the ids of this node's stopped claims that are not in its report
 * @param complete true if this node has its state and has read all its claims
 * @param longDead the nodes that may return as new machines
 */
public record ClaimRankMerger(
        FleetView fleet,
        List<RouteClaim> claims,
        List<RouteClaim> ownBefore,
        Set<String> ownStopped,
        boolean complete,
        Set<NodeName> longDead) {

    /**
     * Returns the ranks to store and to tell.
     *
     * @param longDeadBefore a death ends ranks only once, or a node that is dead for one peer alone would renew them
     *     without end
     */
    public List<ClaimRank> after(List<ClaimRank> stored, Set<NodeName> longDeadBefore) {
        Map<ClaimRank.Of, ClaimRank> all = merged(stored);
        Map<ClaimRank.Of, RouteClaim> present = claims.stream()
                .collect(Collectors.toMap(
                        ClaimRank.Of::new,
                        claim -> claim,
                        BinaryOperator.minBy(Comparator.comparing(RouteClaim::since))));
        all.replaceAll((id, rank) -> (longDead.contains(id.node()) && !longDeadBefore.contains(id.node()))
                        || (!rank.ended() && !present.containsKey(id) && hasLeft(id))
                ? rank.end()
                : rank);
        Map<ClaimRank.Of, ClaimRank> known = Map.copyOf(all);
        for (List<RouteClaim> line : present.values().stream()
                .collect(Collectors.groupingBy(RouteClaim::host))
                .values()) {
            boolean ordered = needAnOrder(line);
            for (RouteClaim claim : line) {
                ClaimRank.Of id = new ClaimRank.Of(claim);
                // A passthrough name leaves the report while it is stopped, so it needs a rank even without a rival.
                if (ordered || known.containsKey(id) || (claim.isPassthrough() && isOwn(id))) {
                    all.put(id, rank(claim, line, known));
                }
            }
        }
        all.values().stream()
                .filter(ClaimRank::ended)
                .sorted(Comparator.comparing(ClaimRank::since).reversed())
                .skip(HolderStep.MAX_ENDED)
                .map(ClaimRank::claim)
                .toList()
                .forEach(all::remove);
        return List.copyOf(all.values());
    }

    /**
     * Returns true if the order of these claims to one host decides who serves. A port has a {@link HolderRecord}
     * instead.
     */
    private static boolean needAnOrder(List<RouteClaim> line) {
        if (line.size() == 1 || !line.getFirst().hasHost()) {
            return false;
        }
        Map<NodeName, Set<String>> pools = line.stream()
                .collect(Collectors.groupingBy(
                        RouteClaim::node, Collectors.mapping(ClaimRankMerger::pool, Collectors.toSet())));
        return pools.size() > 1
                && (Set.copyOf(pools.values()).size() > 1
                        || pools.values().stream().anyMatch(own -> own.contains("")));
    }

    /**
     * Returns a text that is equal for claims that share a host's clients in no order; empty if the claim shares with
     * none.
     */
    private static String pool(RouteClaim claim) {
        if (claim.isPassthrough() || claim.copyPolicy().takesTurns()) {
            return "";
        }
        return claim.source() == RouteClaim.Source.OUTRIDER ? claim.id() : claim.application() + claim.access();
    }

    private Map<ClaimRank.Of, ClaimRank> merged(List<ClaimRank> stored) {
        Stream<ClaimRank> reported = fleet.peers().stream()
                .flatMap(peer -> fleet.report(peer).stream())
                .flatMap(report -> report.ranks().stream());
        Map<ClaimRank.Of, ClaimRank> all = new TreeMap<>(ClaimRank.Of.ORDER);
        Stream.concat(stored.stream(), reported)
                .filter(rank -> fleet.isInFleet(rank.claim().node()))
                .forEach(rank -> all.merge(rank.claim(), rank, ClaimRank::merge));
        // This node was taken for dead, and is the same machine.
        stored.stream()
                .filter(own -> isOwn(own.claim()) && !own.ended())
                .forEach(own ->
                        all.computeIfPresent(own.claim(), (_, heard) -> heard.ended() ? heard.at(own.since()) : heard));
        return all;
    }

    private boolean hasLeft(ClaimRank.Of absent) {
        return isOwn(absent)
                && !ownStopped.contains(absent.id())
                && (complete || ownBefore.stream().anyMatch(old -> old.id().equals(absent.id())));
    }

    private ClaimRank rank(RouteClaim claim, List<RouteClaim> line, Map<ClaimRank.Of, ClaimRank> known) {
        ClaimRank.Of id = new ClaimRank.Of(claim);
        ClaimRank last = known.getOrDefault(id, new ClaimRank(id, 0, claim.since(), longDead.contains(claim.node())));
        if (isOwn(id)) {
            Instant since = held(claim, known).orElseGet(() -> joining(claim, line, known));
            // The peers may have a rank that this node has lost.
            boolean confirms = last.term() > 0
                    || last.ended()
                    || (fleet.hasAskedAll() && fleet.peers().stream().anyMatch(fleet::hears));
            return confirms ? last.at(since) : new ClaimRank(id, 0, since, false);
        }
        return last;
    }

    /**
     * Returns the rank at which a claim of this node joins the line. One that was there before any rival has its age.
     */
    private Instant joining(RouteClaim claim, List<RouteClaim> line, Map<ClaimRank.Of, ClaimRank> known) {
        if (ownBefore.stream()
                .anyMatch(old -> old.host().equals(claim.host()) && old.since().equals(claim.since()))) {
            return claim.since();
        }
        return line.stream()
                .filter(other -> !other.node().equals(fleet.self()))
                .map(other -> held(other, known).orElse(other.since()))
                .min(Comparator.naturalOrder())
                .filter(claim.since()::isBefore)
                // Reports have the times of passthrough names in milliseconds.
                .map(first -> first.truncatedTo(ChronoUnit.MILLIS).plusMillis(1))
                .orElse(claim.since());
    }

    private static Optional<Instant> held(RouteClaim claim, Map<ClaimRank.Of, ClaimRank> known) {
        return Optional.ofNullable(known.get(new ClaimRank.Of(claim)))
                .filter(rank -> !rank.ended())
                .map(ClaimRank::since);
    }

    private boolean isOwn(ClaimRank.Of claim) {
        return claim.node().equals(fleet.self());
    }
}
