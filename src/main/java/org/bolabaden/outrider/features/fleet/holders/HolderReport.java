package org.bolabaden.outrider.features.fleet.holders;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.ownership.ClaimedPlace;

/**
 * What a node tells its peers about holders.
 *
 * @param addresses the addresses of the nodes, by the names that the records have for them
 * @param states the state of each copy of its own that takes turns, and the other nodes' copies that it finds down
 * @param unsure true if the node may lack newer records itself, so that its response ends no peer's wait
 */
public record HolderReport(
        List<HolderRecord> holders,
        List<ClaimRank> ranks,
        Map<NodeName, String> addresses,
        Map<TurnEligibility.Of, TurnEligibility> states,
        List<CandidateContainerStatus> notes,
        boolean unsure) {

    /** The report of a node that knows no holder. */
    public static final HolderReport EMPTY =
            new HolderReport(List.of(), List.of(), Map.of(), Map.of(), List.of(), false);

    /** Returns a copy without the records that other nodes hold at places which the earlier report lacks. */
    public HolderReport withoutLearntSince(HolderReport earlier, NodeName self) {
        Set<ClaimedPlace> known =
                earlier.holders.stream().map(HolderRecord::place).collect(Collectors.toSet());
        List<HolderRecord> kept = holders.stream()
                .filter(holder -> holder.node().equals(self) || known.contains(holder.place()))
                .toList();
        return new HolderReport(kept, ranks, addresses, states, notes, unsure);
    }

    /** Returns the records with the reader's names for the nodes. */
    Stream<HolderRecord> holdersAmong(Map<NodeName, String> nodes) {
        return addresses.equals(nodes)
                ? holders.stream()
                : holders.stream().map(holder -> holder.renamed(namesAmong(nodes)));
    }

    Stream<CandidateContainerStatus> notesAmong(Map<NodeName, String> nodes) {
        return addresses.equals(nodes)
                ? notes.stream()
                : notes.stream()
                        .map(note -> new CandidateContainerStatus(
                                note.kind(), note.place(), note.id().renamed(namesAmong(nodes))));
    }

    /** A renamed node is known by its address, and the nodes learn its name one by one. */
    private UnaryOperator<NodeName> namesAmong(Map<NodeName, String> nodes) {
        return name -> nodes.entrySet().stream()
                .filter(node -> !nodes.containsKey(name)
                        && !addresses.containsKey(node.getKey())
                        && node.getValue().equals(addresses.get(name)))
                .map(Map.Entry::getKey)
                .min(Comparator.naturalOrder())
                .orElse(name);
    }
}
