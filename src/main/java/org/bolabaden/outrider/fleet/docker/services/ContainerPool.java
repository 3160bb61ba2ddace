package org.bolabaden.outrider.fleet.docker.services;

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
import org.bolabaden.outrider.config.registry.routes.CopyPolicy;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.docker.PublishedPortService;
import org.bolabaden.outrider.fleet.holders.ApplicationCopyId;
import org.bolabaden.outrider.fleet.holders.HolderOutcome;

/**
 * The containers of all nodes that are one service: they have one name, one Compose project and one port. Pure.
 *
 * @param members the containers that run; while none does, those that are gone, the last to go first on each node
 * @param since when the first of them was seen
 */
record ContainerPool(List<Member> members, Instant since) {
    /** A container, and its node. */
    record Member(NodeName node, PublishedPortService published) {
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
    static List<ContainerPool> of(Map<NodeName, List<PublishedPortService>> offers) {
        Map<String, List<List<Member>>> byName = new TreeMap<>();
        // Group the containers with a known Compose project first. One with an unknown project matches any, so a group
        // that began with it could merge the containers of two projects.
        new TreeMap<>(offers)
                .entrySet().stream()
                        .flatMap(
                                node -> node.getValue().stream().map(published -> new Member(node.getKey(), published)))
                        .sorted(Comparator.comparing((Member one) ->
                                        one.published().project().isEmpty())
                                .thenComparing(one -> one.published().since())
                                .thenComparing(one -> one.published().project().orElse("")))
                        .forEach(member -> join(
                                member,
                                byName.computeIfAbsent(
                                        member.published().name().toLowerCase(Locale.ROOT),
                                        first -> new ArrayList<>())));
        return byName.values().stream()
                .flatMap(List::stream)
                .map(ContainerPool::pool)
                .sorted(Comparator.comparing(ContainerPool::since))
                .toList();
    }

    private static void join(Member member, List<List<Member>> groups) {
        groups.stream()
                .filter(group -> group.getFirst().published().isSameAs(member.published()))
                .findFirst()
                .ifPresentOrElse(group -> group.add(member), () -> groups.add(new ArrayList<>(List.of(member))));
    }

    private static ContainerPool pool(List<Member> group) {
        boolean anyRuns =
                group.stream().anyMatch(member -> member.published().gone().isEmpty());
        // Two containers on the host's network, or a port that a label names twice, are one backend.
        Map<String, Member> distinct = new LinkedHashMap<>();
        group.stream()
                .filter(member -> !anyRuns || member.published().gone().isEmpty())
                .sorted(Comparator.comparing(Member::node)
                        .thenComparing(
                                member -> member.published().gone().orElse(Instant.EPOCH), Comparator.reverseOrder())
                        .thenComparing(member -> member.published().published()))
                .forEach(member -> distinct.putIfAbsent(
                        member.node() + ":" + member.published().published(), member));
        return new ContainerPool(
                List.copyOf(distinct.values()),
                group.stream()
                        .map(member -> member.published().since())
                        .min(Instant::compareTo)
                        .orElseThrow());
    }

    /** Returns the strictest setting for copies that any of the containers has. */
    CopyPolicy copies() {
        return CopyPolicy.strictest(
                members.stream().map(member -> member.published().copyPolicy()));
    }

    /** Returns the copies in the order in which they serve: the oldest first, if they serve one at a time. */
    List<Member> inOrderOfTurns() {
        return copies().takesTurns()
                ? members.stream()
                        .sorted(Comparator.comparing(
                                member -> member.published().since()))
                        .toList()
                : members;
    }

    /** Returns false if all containers have stopped. */
    boolean runs() {
        return offer().gone().isEmpty();
    }

    List<NodeName> nodes() {
        return members.stream().map(Member::node).distinct().toList();
    }

    /** Returns the service that all containers of the pool publish. */
    PublishedPortService offer() {
        return members.getFirst().published();
    }

    /**
     * Returns true if these containers are gone because the same ones now ask for another port. That service then gets
     * their name.
     */
    boolean hasMovedTo(ContainerPool other) {
        return !runs()
                && other.runs()
                && offer().isSameContainerAs(other.offer())
                && offer().port() != other.offer().port()
                && other.nodes().containsAll(nodes());
    }

    /** Describes the pool for the user: {@code db of the project shop on node1, node2}. */
    String description() {
        return offer().name()
                + offer().project()
                        .filter(name -> !name.isEmpty())
                        .map(name -> " of the project " + name)
                        .orElse("")
                + nodes().stream().map(NodeName::value).collect(Collectors.joining(", ", " on ", ""));
    }
}
