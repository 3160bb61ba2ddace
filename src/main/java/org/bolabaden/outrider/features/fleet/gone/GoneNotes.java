package org.bolabaden.outrider.features.fleet.gone;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.NodeName;

/**
 * What all nodes have said about gone names. A node that is out of reach keeps its last word. Immutable and pure.
 *
 * @param byNode the names that each node has lost
 * @param forgotten the notes of {@code outrider forget}, the newest first
 */
public record GoneNotes(Map<NodeName, List<GoneNote>> byNode, List<ForgottenServiceTombstone> forgotten) {

    /** The state in which nothing is gone. */
    public static final GoneNotes EMPTY = new GoneNotes(Map.of(), List.of());

    /** How long a note that covers nothing here is still told, for a node that has been away. */
    private static final Duration RETENTION = Duration.ofDays(30);

    public GoneNotes {
        byNode = Map.copyOf(byNode);
        forgotten = List.copyOf(forgotten);
    }

    public List<GoneNote> of(NodeName node) {
        return byNode.getOrDefault(node, List.of());
    }

    /** Returns what this node tells its peers. */
    public GoneReport report(NodeName self) {
        return new GoneReport(of(self), forgotten);
    }

    /** Takes over the peers' reports and this node's own names, and drops the nodes that have left the fleet. */
    public GoneNotes after(NodeName self, List<GoneNote> own, Set<NodeName> peers, Map<NodeName, GoneReport> reports) {
        Map<NodeName, List<GoneNote>> next = new HashMap<>(byNode);
        reports.forEach((node, report) -> next.put(node, report.notes()));
        next.keySet().retainAll(peers);
        next.put(self, own);
        next.values().removeIf(List::isEmpty);
        Stream<ForgottenServiceTombstone> notes = Stream.concat(
                forgotten.stream(), reports.values().stream().flatMap(report -> report.forgotten().stream()));
        return new GoneNotes(
                next, merged(notes.filter(note -> note.node().equals(self) || peers.contains(note.node()))));
    }

    /** Returns these notes with one more for each of these names. */
    public GoneNotes forgetting(List<GoneService> names, Instant now) {
        Stream<ForgottenServiceTombstone> added = names.stream()
                .map(gone ->
                        new ForgottenServiceTombstone(gone.node(), gone.name().id(), now, false));
        return new GoneNotes(byNode, merged(Stream.concat(forgotten.stream(), added)));
    }

    /**
     * Marks the notes as over whose outage has ended, and drops the old ones that cover nothing.
     *
     * @param gone the {@link GoneService#copy} of each name that is gone now
     * @param ended tells whether this node has seen the end of a note's outage
     */
    GoneNotes settled(Set<String> gone, Predicate<ForgottenServiceTombstone> ended, Instant now) {
        return new GoneNotes(
                byNode,
                forgotten.stream()
                        .map(note -> !gone.contains(note.copy()) && ended.test(note) ? note.ended() : note)
                        .filter(note -> (!note.over() && gone.contains(note.copy()))
                                || note.at().plus(RETENTION).isAfter(now))
                        .toList());
    }

    private static List<ForgottenServiceTombstone> merged(Stream<ForgottenServiceTombstone> notes) {
        return notes
                .collect(Collectors.toMap(
                        ForgottenServiceTombstone::ended, note -> note, (one, other) -> one.over() ? one : other))
                .values()
                .stream()
                .sorted(Comparator.comparing(ForgottenServiceTombstone::at)
                        .reversed()
                        .thenComparing(ForgottenServiceTombstone::copy))
                .limit(GoneReportJson.MAX)
                .toList();
    }

    /** Returns the {@link GoneService#copy} of each name that a note covers. */
    Set<String> covered() {
        return forgotten.stream()
                .filter(note -> !note.over())
                .map(ForgottenServiceTombstone::copy)
                .collect(Collectors.toSet());
    }

    /** Returns true if the node has said that it does not serve the claim with that id now. */
    public boolean lacks(NodeName node, String id) {
        return of(node).stream().anyMatch(one -> one.key().id().equals(id));
    }

    /**
     * Returns the test of whether a node's stopped container keeps its claim to a host beyond the usual ten minutes.
     */
    public BiPredicate<NodeName, String> waitingHosts() {
        Set<String> waiting = byNode.entrySet().stream()
                .flatMap(node -> node.getValue().stream()
                        .filter(one -> one.reason().keepsClaim())
                        .map(one -> GoneService.copyOf(node.getKey(), one.key().host())))
                .collect(Collectors.toSet());
        return (node, host) -> waiting.contains(GoneService.copyOf(node, host));
    }

    /** Returns the {@link RouteClaimKey#id} of each name of the node whose container waits to be started again. */
    public Set<String> waiting(NodeName node) {
        return of(node).stream()
                .filter(one -> one.reason().keepsClaim())
                .map(one -> one.key().id())
                .collect(Collectors.toSet());
    }

    /** Returns true if {@code outrider forget} has ended the node's present outage of the name. */
    public boolean hasForgotten(NodeName node, RouteClaimKey key) {
        return forgotten.stream()
                .anyMatch(note ->
                        !note.over() && note.node().equals(node) && note.id().equals(key.id()));
    }

    /** Returns the node and the {@link RouteClaimKey#id} of each container that was told to stop, and still runs. */
    public Set<String> stopping() {
        return byNode.entrySet().stream()
                .flatMap(node -> node.getValue().stream()
                        .filter(one -> one.reason() == GoneReason.STOPPING)
                        .map(one -> GoneService.copyOf(node.getKey(), one.key().id())))
                .collect(Collectors.toSet());
    }
}
