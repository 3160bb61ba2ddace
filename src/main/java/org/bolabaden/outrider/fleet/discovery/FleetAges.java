package org.bolabaden.outrider.fleet.discovery;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.NodeName;

/**
 * Lets the age of a claim survive the loss of its node's state directory. Immutable and pure.
 *
 * <p>Each node tells its peers the ages of their claims, where age decides who serves. A node that has started without state takes its
 * ages from there. Until it has, the others keep the ages that they knew: they see the loss by the node's new mark. Like a container
 * that is gone, a node keeps its ages for ten minutes. After that it may be a new machine with an empty database.
 *
 * @param lost for each node that has lately lost its state, its former ages
 */
record FleetAges(Map<NodeName, Former> lost) {
    static final FleetAges NONE = new FleetAges(Map.of());

    /**
     * The ages that a node had before it lost its state.
     *
     * @param until claims that begin later are new ones
     */
    record Former(Map<String, Instant> since, Instant until) {}

    /** Notes that the node has begun without state at that moment, and had these ages before. */
    FleetAges losing(NodeName node, Map<String, Instant> since, Instant now) {
        return with(node, new Former(since, now.plus(OfferHistory.KEPT)));
    }

    /** Notes the loss of a peer's state, if its offers have another mark than those before. */
    FleetAges hearing(NodeName node, NodeOffers before, NodeOffers next, Instant now) {
        if (before.mark().isEmpty() || next.mark().isEmpty() || before.mark().equals(next.mark())) {
            return this;
        }
        return losing(
                node,
                ClaimAge.all(node, before)
                        .collect(Collectors.toMap(ClaimAge::claim, ClaimAge::since, FleetAges::older)),
                now);
    }

    /** Adds what these offers of peers say of the node's former ages, if it has lately lost its state. */
    FleetAges toldBy(Stream<NodeOffers> peers, NodeName node, Instant now) {
        Former known = lost.get(node);
        if (known == null || now.isAfter(known.until())) {
            return this;
        }
        Map<String, Instant> since = new HashMap<>(known.since());
        peers.flatMap(offers -> offers.ages().stream())
                .filter(age -> age.node().equals(node))
                .forEach(age -> since.merge(age.claim(), age.since(), FleetAges::older));
        return since.equals(known.since()) ? this : with(node, new Former(since, known.until()));
    }

    /** Returns the node's offers with the ages that it has lost. */
    NodeOffers restored(NodeName node, NodeOffers offers) {
        return Optional.ofNullable(lost.get(node))
                .filter(former -> !former.since().isEmpty())
                .map(former -> ClaimAge.restore(offers, former.since(), former.until()))
                .filter(restored -> !restored.equals(offers))
                .orElse(offers);
    }

    /** Returns the ages to tell: those of the peers' claims to hosts for which another node competes or stands by. */
    static List<RememberedAge> toTell(Map<NodeName, NodeOffers> byNode, Set<NodeName> leftOut) {
        return byNode.entrySet().stream()
                .flatMap(node -> ClaimAge.all(node.getKey(), node.getValue()))
                .collect(Collectors.groupingBy(ClaimAge::host, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .filter(FleetAges::isDecidedByAge)
                .flatMap(List::stream)
                .filter(age -> !leftOut.contains(age.node()))
                .map(age -> new RememberedAge(age.node(), age.claim(), age.since()))
                .toList();
    }

    private static boolean isDecidedByAge(List<ClaimAge> ofHost) {
        Map<NodeName, Set<String>> turns = ofHost.stream()
                .collect(Collectors.groupingBy(ClaimAge::node, Collectors.mapping(ClaimAge::turn, Collectors.toSet())));
        return turns.size() > 1
                && (Set.copyOf(turns.values()).size() > 1
                        || ofHost.stream().anyMatch(age -> age.turn().isEmpty()));
    }

    private FleetAges with(NodeName node, Former former) {
        Map<NodeName, Former> next = new HashMap<>(lost);
        next.put(node, former);
        return new FleetAges(next);
    }

    private static Instant older(Instant one, Instant other) {
        return one.isBefore(other) ? one : other;
    }
}
