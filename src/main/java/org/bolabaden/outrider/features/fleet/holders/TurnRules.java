package org.bolabaden.outrider.features.fleet.holders;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.NodeName;

/**
 * Passes the turn among the copies of a {@code one-at-a-time} application.
 *
 * <p>The node that has the turn hands it to the first copy that is fit, which is the holder whenever that is. Another
 * node takes it only from a node that it does not hear, and only if most nodes find that copy down or an operator has
 * drained it from another node. Of two nodes that are cut apart neither is a majority, so the turn stays. A node that
 * may have been outvoted refuses its clients.
 *
 * @param checked the results of this node's checks
 * @param returned true if this node was off, and has not heard most nodes since
 */
record TurnRules(
        FleetView fleet,
        HolderCandidates candidates,
        Map<TurnEligibility.Of, TurnEligibility> checked,
        boolean returned) {
    boolean applyTo(HolderRecord holder) {
        return holder.isAgreed() && candidates.copyPolicy(holder).standsIn();
    }

    HolderRecord after(HolderRecord holder) {
        NodeName present = holder.turn().node();
        if (present.equals(fleet.self())) {
            return mayBeOutvoted(holder)
                    ? holder
                    : best(holder, order(holder)).map(holder::passingTurnTo).orElse(holder);
        }
        Stream<NodeName> among =
                order(holder).filter(node -> fleet.hears(node) && !fleet.isDrained(node) && isAbandoned(holder));
        return best(holder, among)
                .filter(fleet.self()::equals)
                .map(holder::passingTurnTo)
                .orElse(holder);
    }

    /**
     * Returns true if another node may take the turn. A drained one never does, so the node in turn need not fear it.
     */
    private boolean isAbandoned(HolderRecord holder) {
        NodeName present = holder.turn().node();
        return !fleet.hears(present)
                && (!fleet.isInFleet(present) || fleet.isDrainedByAnother(present) || isDownForMost(holder, present));
    }

    /**
     * Returns true if the nodes that this one does not hear could have given the turn to a copy that it does not reach.
     */
    boolean mayBeOutvoted(HolderRecord holder) {
        NodeName present = holder.turn().node();
        return (fleet.isOutnumbered() || returned || fleet.isDrainedByAnother(present))
                && unreached(holder).anyMatch(node -> !node.equals(present));
    }

    /** Returns the undrained nodes whose Outrider and whose copy both do not answer here. */
    Stream<NodeName> unreached(HolderRecord holder) {
        return Stream.concat(
                        Stream.of(holder.turn().node()),
                        candidates
                                .copiesOf(holder)
                                .filter(HolderCandidate::exists)
                                .map(HolderCandidate::node))
                .distinct()
                .filter(node -> !fleet.hears(node) && !fleet.isDrainedHere(node) && isDown(seen(holder, node)));
    }

    /** Returns the nodes with a running copy: in the order of services.yaml, or else the holder's first. */
    Stream<NodeName> order(HolderRecord holder) {
        List<NodeName> listed = candidates.listedFor(holder.place());
        return candidates
                .copiesOf(holder)
                .filter(HolderCandidate::runs)
                .map(HolderCandidate::node)
                .distinct()
                .sorted(Comparator.<NodeName, Integer>comparing(listed::indexOf)
                        .thenComparing(node -> !node.equals(holder.node())));
    }

    private Optional<NodeName> best(HolderRecord holder, Stream<NodeName> among) {
        return among.filter(node -> fitness(holder, node) != TurnEligibility.DOWN)
                .min(Comparator.comparing(node -> fitness(holder, node)))
                .filter(node -> node.equals(holder.turn().node())
                        || runs(holder, holder.turn().node())
                        || isDown(seen(holder, holder.turn().node())));
    }

    /** A copy that is not checked yet keeps the turn, and does not get it. Nor does one whose Outrider is silent. */
    private TurnEligibility fitness(HolderRecord holder, NodeName node) {
        NodeName present = holder.turn().node();
        if (isDownForMost(holder, node)) {
            return TurnEligibility.DOWN;
        }
        if (node.equals(fleet.self())) {
            return seen(holder, node)
                    .orElse(
                            !node.equals(present)
                                    ? TurnEligibility.DOWN
                                    : fleet.isDrained(node) ? TurnEligibility.DRAINED : TurnEligibility.UP);
        }
        return reportedBy(node, holder, node).filter(_ -> fleet.hears(node)).orElse(TurnEligibility.DOWN);
    }

    private boolean isDownForMost(HolderRecord holder, NodeName node) {
        return fleet.isMajority(Stream.concat(
                        Stream.of(seen(holder, node)),
                        fleet.peers().stream().filter(fleet::hears).map(peer -> reportedBy(peer, holder, node)))
                .filter(TurnRules::isDown)
                .count());
    }

    private Optional<TurnEligibility> reportedBy(NodeName by, HolderRecord holder, NodeName node) {
        return fleet.report(by).map(report -> report.states().get(new TurnEligibility.Of(holder.place(), node)));
    }

    private static boolean isDown(Optional<TurnEligibility> state) {
        return state.equals(Optional.of(TurnEligibility.DOWN));
    }

    boolean runs(HolderRecord holder, NodeName node) {
        return candidates
                .copiesOf(holder)
                .anyMatch(candidate -> candidate.node().equals(node) && candidate.runs());
    }

    /**
     * Returns what this node knows of a copy. A node that answers may not have read its containers yet, so it alone
     * says that it has none.
     */
    private Optional<TurnEligibility> seen(HolderRecord holder, NodeName node) {
        Optional<HolderCandidate> copy = candidates
                .copiesOf(holder)
                .filter(candidate -> candidate.node().equals(node) && candidate.lives())
                .findFirst();
        if (copy.isEmpty()) {
            boolean certain = node.equals(fleet.self()) ? candidates.knowsOwn(holder.place()) : !fleet.hears(node);
            return certain ? Optional.of(TurnEligibility.DOWN) : Optional.empty();
        }
        return check(copy.get())
                .map(state ->
                        state == TurnEligibility.UP && failsElsewhere(copy.get()) ? TurnEligibility.PARTLY_UP : state);
    }

    private boolean failsElsewhere(HolderCandidate copy) {
        return candidates
                .siblings(copy)
                .anyMatch(other -> other.isStopped()
                        || (other.runs()
                                && check(other)
                                        .filter(state -> state != TurnEligibility.UP)
                                        .isPresent()));
    }

    private Optional<TurnEligibility> check(HolderCandidate copy) {
        return Optional.ofNullable(checked.get(new TurnEligibility.Of(copy.place(), copy.node())));
    }

    /** Returns what the peers need to know of this node's checks. */
    Map<TurnEligibility.Of, TurnEligibility> toReport(Collection<HolderRecord> holders) {
        Map<TurnEligibility.Of, TurnEligibility> states = new HashMap<>();
        holders.stream()
                .filter(this::applyTo)
                .forEach(holder -> Stream.concat(
                                order(holder), Stream.of(holder.turn().node()))
                        .forEach(node -> seen(holder, node)
                                .filter(state -> state == TurnEligibility.DOWN
                                        || (node.equals(fleet.self()) && wouldHearOfItsTurn(holder)))
                                .ifPresent(state -> states.put(new TurnEligibility.Of(holder.place(), node), state))));
        return states;
    }

    private boolean wouldHearOfItsTurn(HolderRecord holder) {
        return fleet.hears(holder.turn().node()) || isAbandoned(holder);
    }
}
