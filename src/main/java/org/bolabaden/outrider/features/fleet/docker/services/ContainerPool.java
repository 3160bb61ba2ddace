package org.bolabaden.outrider.features.fleet.docker.services;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.docker.PublishedPortService;
import org.bolabaden.outrider.features.fleet.holders.ApplicationCopyId;
import org.bolabaden.outrider.features.fleet.holders.HolderOutcome;

/**
 * The containers of all nodes that are one service: they have one name, one Compose project and one port. Pure.
 *
 * @param copies the containers that run; while none does, those that are gone, the last to go first on each node
 * @param since when the first of them was seen
 */
record ContainerPool(List<Copy> copies, Instant since) {
    /** A container, and its node. */
    record Copy(NodeName node, PublishedPortService published) {
        Optional<HolderOutcome.Refused> refusal(HolderOutcome holders) {
            return holders.refusal(published.place(), new ApplicationCopyId(node, published.application()));
        }

        /** Returns the text that tells it from the containers of all nodes. */
        String key() {
            return node + " " + published.key();
        }
    }

    /**
     * Groups the containers of all nodes into one pool for each service, the oldest first. Nodes that know the same
     * containers get the same order.
     */
    static List<ContainerPool> of(Map<NodeName, List<PublishedPortService>> publishedByNode) {
        Map<String, List<List<Copy>>> byName = new TreeMap<>();
        // Group the containers with a known Compose project first. One with an unknown project matches any, so a group
        // that began with it could merge the containers of two projects.
        new TreeMap<>(publishedByNode)
                .entrySet().stream()
                        .flatMap(node -> node.getValue().stream().map(published -> new Copy(node.getKey(), published)))
                        .sorted(Comparator.comparing(
                                        (Copy one) -> one.published().project().isEmpty())
                                .thenComparing(one -> one.published().since())
                                .thenComparing(one -> one.published().project().orElse("")))
                        .forEach(copy -> join(
                                copy,
                                byName.computeIfAbsent(
                                        copy.published().name().toLowerCase(Locale.ROOT), first -> new ArrayList<>())));
        return byName.values().stream()
                .flatMap(List::stream)
                .map(ContainerPool::pool)
                .sorted(Comparator.comparing(ContainerPool::since))
                .toList();
    }

    private static void join(Copy copy, List<List<Copy>> groups) {
        groups.stream()
                .filter(group -> group.getFirst().published().isSameAs(copy.published()))
                .findFirst()
                .ifPresentOrElse(group -> group.add(copy), () -> groups.add(new ArrayList<>(List.of(copy))));
    }

    private static ContainerPool pool(List<Copy> group) {
        boolean anyRuns =
                group.stream().anyMatch(copy -> copy.published().gone().isEmpty());
        // Two containers on the host's network, or a port that a label names twice, are one backend.
        Map<String, Copy> distinct = new LinkedHashMap<>();
        group.stream()
                .filter(copy -> !anyRuns || copy.published().gone().isEmpty())
                .sorted(Comparator.comparing(Copy::node)
                        .thenComparing(copy -> copy.published().gone().orElse(Instant.EPOCH), Comparator.reverseOrder())
                        .thenComparingInt(copy -> copy.published().published()))
                .forEach(copy -> distinct.putIfAbsent(
                        copy.node() + ":" + copy.published().published(), copy));
        return new ContainerPool(
                List.copyOf(distinct.values()),
                group.stream()
                        .map(copy -> copy.published().since())
                        .min(Instant::compareTo)
                        .orElseThrow());
    }

    /** Returns the strictest setting for copies that any of the containers has. */
    CopyPolicy copyPolicy() {
        return CopyPolicy.strictest(copies.stream().map(copy -> copy.published().copyPolicy()));
    }

    /** Returns the copies in the order in which they serve: the oldest first, if they serve one at a time. */
    List<Copy> inOrderOfTurns() {
        return copyPolicy().takesTurns()
                ? copies.stream()
                        .sorted(Comparator.comparing(copy -> copy.published().since()))
                        .toList()
                : copies;
    }

    /** Returns false if all containers have stopped. */
    boolean runs() {
        return published().gone().isEmpty();
    }

    List<NodeName> nodes() {
        return copies.stream().map(Copy::node).distinct().toList();
    }

    /** Returns the service that all containers of the pool publish. */
    PublishedPortService published() {
        return copies.getFirst().published();
    }

    /**
     * Returns true if these containers are gone because the same ones now ask for another port. That service then gets
     * their name.
     */
    boolean hasMovedTo(ContainerPool other) {
        return !runs()
                && other.runs()
                && published().isSameContainerAs(other.published())
                && published().port() != other.published().port()
                && other.nodes().containsAll(nodes());
    }

    /** Describes the pool for the user: {@code db of the project shop on node1, node2}. */
    String description() {
        return published().name()
                + published()
                        .project()
                        .filter(name -> !name.isEmpty())
                        .map(name -> " of the project " + name)
                        .orElse("")
                + nodes().stream().map(NodeName::value).collect(Collectors.joining(", ", " on ", ""));
    }
}
