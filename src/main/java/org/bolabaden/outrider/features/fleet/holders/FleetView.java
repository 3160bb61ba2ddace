package org.bolabaden.outrider.features.fleet.holders;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.NodeName;

/**
 * The fleet as this node sees it now, which limits what it may decide.
 *
 * @param addresses the nodes' addresses in services.yaml
 * @param drained the drained nodes, each with the nodes on which an operator has typed that
 * @param recovering true if the proxies' files show that this node has lost its state
 * @param filtered true if the installer's Docker filter keeps refused containers from this node's Traefik
 */
public record FleetView(
        NodeName self,
        Set<NodeName> peers,
        Map<NodeName, String> addresses,
        PeerHolderReports reports,
        Map<NodeName, Set<NodeName>> drained,
        boolean recovering,
        boolean filtered) {
    boolean isInFleet(NodeName node) {
        return node.equals(self) || peers.contains(node);
    }

    boolean hears(NodeName node) {
        return node.equals(self) || (peers.contains(node) && reports.answering().contains(node));
    }

    /**
     * Returns true once each peer has answered or has failed to. Before that, this node's records may be out of date.
     */
    boolean hasAskedAll() {
        return reports.overdue() || peers.stream().noneMatch(reports.pending()::contains);
    }

    /** Returns true once most nodes have answered, or one that was not away itself, or the time is up. */
    boolean endsTheWait() {
        boolean informed = peers.stream()
                .anyMatch(peer ->
                        hears(peer) && report(peer).filter(HolderReport::unsure).isEmpty());
        return reports.overdue()
                || (hasAskedAll()
                        && (informed || hearsMajority() || silent().findAny().isEmpty()));
    }

    boolean isMajority(long nodes) {
        return 2 * nodes > peers.size() + 1;
    }

    boolean hearsMajority() {
        return isMajority(1 + peers.stream().filter(this::hears).count());
    }

    /** Returns true if the nodes that do not answer are enough to decide without this one. */
    boolean isOutnumbered() {
        return isMajority(peers.stream()
                .filter(peer -> !hears(peer) && !reports.pending().contains(peer))
                .count());
    }

    /** Returns true if this node hears most of the nodes that may run. */
    boolean hasCaughtUp() {
        return hasAskedAll() && peers.stream().filter(this::hears).count() >= silent().count();
    }

    /** Returns the peers that do not answer, and may run all the same. */
    Stream<NodeName> silent() {
        return peers.stream()
                .filter(peer -> !hears(peer) && !isDrainedHere(peer))
                .sorted();
    }

    boolean isDrained(NodeName node) {
        return drained.containsKey(node);
    }

    /**
     * Such a drain is the operator's word that the node is off if it does not answer. A node's own drain says nothing
     * of that.
     */
    boolean isDrainedByAnother(NodeName node) {
        return drained.getOrDefault(node, Set.of()).stream().anyMatch(by -> !by.equals(node));
    }

    /** A drain that was typed elsewhere may have ended where this node does not hear of it. */
    boolean isDrainedHere(NodeName node) {
        return drained.getOrDefault(node, Set.of()).contains(self);
    }

    /** Returns true if a peer that answers has reported a record of the place from before its present turn. */
    boolean hearsOfAnEarlierTurn(HolderRecord holder) {
        return peers.stream()
                .filter(this::hears)
                .flatMap(peer -> report(peer).stream())
                .flatMap(report -> report.holders().stream())
                .anyMatch(told -> told.place().equals(holder.place())
                        && (told.term() == holder.term()
                                ? told.turn().count() < holder.turn().count()
                                : told.term() < holder.term()));
    }

    Optional<HolderReport> report(NodeName node) {
        return reports.reports().getOrDefault(node, Optional.empty());
    }
}
