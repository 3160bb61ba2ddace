package org.bolabaden.outrider.fleet.routing;

import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.NodeName;
import org.bolabaden.outrider.fleet.discovery.offers.ClaimAge;
import org.bolabaden.outrider.fleet.discovery.offers.NodeOffers;
import org.bolabaden.outrider.fleet.discovery.offers.OfferHistory;
import org.bolabaden.outrider.fleet.discovery.offers.RememberedAge;

/**
 * Lets the age of a claim survive the loss of its node's state directory, where different applications ask for one host name.
 * Ports and copies have stored holders instead. Immutable and pure.
 *
 * <p>Each node tells its peers the ages of their claims, where age decides who serves. A node that has started without state says so,
 * and takes its ages from their reports. Until it has, they keep the ages that they knew. Like a container that is gone, a node keeps
 * its ages for ten minutes. After that it may be a new machine.
 *
 * @param own the ages that this node has got back; empty if it began with its state
 * @param peers the former ages of each peer that has begun without state
 * @param longDead the peers whose ages are forgotten. One that returns stays here until it has told its offers, which its first answer
 *     may lack
 * @param told the ages that this node tells its peers
 */
record FleetAges(
        Optional<FormerAges> own, Map<NodeName, FormerAges> peers, Set<NodeName> longDead, List<RememberedAge> told) {

    /** The ages of a node that has begun with its state. */
    static final FleetAges KEPT = new FleetAges(Optional.empty(), Map.of(), Set.of(), List.of());

    static FleetAges withoutState(Instant now) {
        return new FleetAges(Optional.of(FormerAges.of(now, now)), Map.of(), Set.of(), List.of());
    }

    /**
     * Notes the losses and the ages in the peers' reports.
     *
     * @param before the offers that counted until now
     */
    FleetAges hearing(PeerFacts heard, FleetOffers before, NodeName self, Map<NodeName, Instant> dead, Instant now) {
        Set<NodeName> forgotten = new HashSet<>(longDead);
        forgotten.addAll(longDead(dead, now));
        Map<NodeName, FormerAges> lost = new HashMap<>(peers);
        heard.ages()
                .forEach((node, report) -> report.begun()
                        .filter(begun -> isNews(node, begun))
                        .ifPresent(begun -> lost.put(
                                node,
                                FormerAges.of(begun, now)
                                        .with(forgotten.contains(node) ? Stream.empty() : known(node, before)))));
        forgotten.removeIf(node -> !dead.containsKey(node) && hasToldAll(node, heard, before));
        return new FleetAges(
                own.map(former -> former.isRecent(now) ? former.with(toldOf(self, heard)) : former),
                lost,
                forgotten,
                told);
    }

    private boolean isNews(NodeName node, Instant begun) {
        FormerAges known = peers.get(node);
        return known == null || !known.begun().equals(begun);
    }

    private Stream<RememberedAge> known(NodeName node, FleetOffers before) {
        return Stream.concat(before.ages().map(ClaimAge::remembered), told.stream())
                .filter(age -> age.node().equals(node));
    }

    private static boolean hasToldAll(NodeName node, PeerFacts heard, FleetOffers before) {
        return heard.offers().containsKey(node)
                && (heard.offers().getOrDefault(node, Optional.empty()).isPresent()
                        || !before.routes().containsKey(node));
    }

    private static Stream<RememberedAge> toldOf(NodeName node, PeerFacts heard) {
        return heard.ages().values().stream()
                .flatMap(report -> report.remembered().stream())
                .filter(age -> age.node().equals(node));
    }

    /** Returns the offers with the ages that their nodes have lost. */
    FleetOffers restored(FleetOffers offers, NodeName self) {
        Map<NodeName, FormerAges> all = new HashMap<>(peers);
        own.ifPresent(former -> all.put(self, former));
        all.values().removeIf(former -> former.since().isEmpty());
        FleetOffers restored = offers;
        for (Map.Entry<NodeName, FormerAges> node : all.entrySet()) {
            restored = restored.restoring(node.getKey(), node.getValue());
        }
        return restored;
    }

    /** Returns this node's offers with the ages that it has got back. */
    NodeOffers restored(NodeOffers offers) {
        return own.map(former -> ClaimAge.restore(offers, former::of)).orElse(offers);
    }

    /**
     * Chooses the ages to tell: those of the peers' claims for which another claim competes. A peer that has just lost its
     * state is told them also while it reports no such claim yet.
     */
    FleetAges telling(FleetOffers offers, NodeName self, Instant now) {
        Set<NodeName> recent = recent(now);
        Stream<RememberedAge> awaited = told.stream().filter(age -> recent.contains(age.node()) && isFormer(age));
        Stream<RememberedAge> deciding =
                offers.ages().collect(Collectors.groupingBy(ClaimAge::wanted)).values().stream()
                        .filter(FleetAges::isDecidedByAge)
                        .flatMap(List::stream)
                        .map(ClaimAge::remembered);
        return new FleetAges(
                own,
                peers,
                longDead,
                Stream.concat(deciding, awaited)
                        .filter(age -> !age.node().equals(self) && !longDead.contains(age.node()))
                        .distinct()
                        .sorted(Comparator.comparing(RememberedAge::node)
                                .thenComparing(RememberedAge::claim)
                                .thenComparing(RememberedAge::since))
                        .toList());
    }

    private boolean isFormer(RememberedAge age) {
        FormerAges former = peers.get(age.node());
        return former != null && age.since().equals(former.since().get(age.claim()));
    }

    private static boolean isDecidedByAge(List<ClaimAge> rivals) {
        Map<NodeName, Set<String>> turns = rivals.stream()
                .collect(Collectors.groupingBy(ClaimAge::node, Collectors.mapping(ClaimAge::turn, Collectors.toSet())));
        return turns.size() > 1
                && (Set.copyOf(turns.values()).size() > 1
                        || rivals.stream().anyMatch(age -> age.turn().isEmpty()));
    }

    AgeReport report(Instant now) {
        return new AgeReport(own.filter(former -> former.isRecent(now)).map(FormerAges::begun), told);
    }

    /** Returns the peers whose loss of state was heard of less than ten minutes ago. */
    Set<NodeName> recent(Instant now) {
        return peers.entrySet().stream()
                .filter(node -> node.getValue().isRecent(now))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Returns the nodes that have been dead for more than ten minutes. */
    static Set<NodeName> longDead(Map<NodeName, Instant> dead, Instant now) {
        return dead.entrySet().stream()
                .filter(node -> OfferHistory.isOver(node.getValue(), now))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }
}
