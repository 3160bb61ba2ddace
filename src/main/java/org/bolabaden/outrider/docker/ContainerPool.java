package org.bolabaden.outrider.docker;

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
import org.bolabaden.outrider.ownership.NodeStates;
import org.bolabaden.outrider.registry.NodeName;

/**
 * The containers of all nodes that are one service: they have one name, one Compose project and one port. Pure.
 *
 * @param members the containers that run; while none does, those that are gone
 * @param since when the first of them was seen
 */
record ContainerPool(List<Member> members, Instant since) {
    /** A container, and its node. */
    record Member(NodeName node, PublishedService offer) {}

    /**
     * Groups the nodes' containers into pools, the oldest first. All nodes that have the same offers find the same
     * order.
     */
    static List<ContainerPool> of(Map<NodeName, List<PublishedService>> offers) {
        Map<String, List<List<Member>>> byName = new TreeMap<>();
        // Containers that name a project come first. One without a project may join their pool, but a pool that began
        // with it could join two projects.
        new TreeMap<>(offers)
                .entrySet().stream()
                        .flatMap(node -> node.getValue().stream().map(offer -> new Member(node.getKey(), offer)))
                        .sorted(Comparator.comparing(
                                        (Member one) -> one.offer().project().isEmpty())
                                .thenComparing(one -> one.offer().since())
                                .thenComparing(one -> one.offer().project().orElse("")))
                        .forEach(member -> join(
                                member,
                                byName.computeIfAbsent(
                                        member.offer().name().toLowerCase(Locale.ROOT), first -> new ArrayList<>())));
        return byName.values().stream()
                .flatMap(List::stream)
                .map(ContainerPool::pool)
                .sorted(Comparator.comparing(ContainerPool::since))
                .toList();
    }

    private static void join(Member member, List<List<Member>> groups) {
        groups.stream()
                .filter(group -> group.getFirst().offer().isSameAs(member.offer()))
                .findFirst()
                .ifPresentOrElse(group -> group.add(member), () -> groups.add(new ArrayList<>(List.of(member))));
    }

    private static ContainerPool pool(List<Member> group) {
        boolean anyRuns =
                group.stream().anyMatch(member -> member.offer().gone().isEmpty());
        // Two containers on the host's network, or a port that a label names twice, are one backend.
        Map<String, Member> distinct = new LinkedHashMap<>();
        group.stream()
                .filter(member -> !anyRuns || member.offer().gone().isEmpty())
                .sorted(Comparator.comparing(Member::node)
                        .thenComparing(member -> member.offer().published()))
                .forEach(member -> distinct.putIfAbsent(
                        member.node() + ":" + member.offer().published(), member));
        return new ContainerPool(
                List.copyOf(distinct.values()),
                group.stream()
                        .map(member -> member.offer().since())
                        .min(Instant::compareTo)
                        .orElseThrow());
    }

    /** Returns the service that all containers of the pool offer. */
    PublishedService offer() {
        return members.getFirst().offer();
    }

    /**
     * Returns the pool that gets this pool's rank when names and ports are assigned: this pool, or the one that
     * replaced it at the same port. It is empty if the replacement has another port, since that pool keeps its own
     * rank.
     */
    Optional<ContainerPool> inItsPlace(List<ContainerPool> pools, NodeStates nodes) {
        List<ContainerPool> successors = ended(nodes).isEmpty()
                ? List.of()
                : pools.stream().filter(other -> isReplacedBy(other, nodes)).toList();
        return successors.isEmpty()
                ? Optional.of(this)
                : successors.stream()
                        .filter(other -> other.offer().port() == offer().port())
                        .findFirst();
    }

    /**
     * Whether this pool has ended and the other has come in its place: the same containers at another port, or others at this port. A pool
     * that had wanted the port while this one ran is no successor, or clients would reach another database during each restart.
     */
    private boolean isReplacedBy(ContainerPool other, NodeStates nodes) {
        return ended(nodes)
                .filter(went -> other.ended(nodes).isEmpty()
                        && (offer().isSameContainerAs(other.offer())
                                || (offer().port() > 0
                                        && offer().port() == other.offer().port()
                                        && !other.since.isBefore(went))))
                .isPresent();
    }

    /** Returns when the pool's last container went, or its node died; empty while one runs on a living node. */
    private Optional<Instant> ended(NodeStates nodes) {
        List<Instant> ends = members.stream()
                .flatMap(member ->
                        member
                                .offer()
                                .gone()
                                .or(() -> Optional.ofNullable(nodes.dead().get(member.node())))
                                .stream())
                .toList();
        return ends.stream().max(Instant::compareTo).filter(last -> ends.size() == members.size());
    }

    /** Describes the pool for the user: {@code db of the project shop on node1, node2}. */
    String description() {
        return offer().name()
                + offer().project()
                        .filter(name -> !name.isEmpty())
                        .map(name -> " of the project " + name)
                        .orElse("")
                + members.stream()
                        .map(member -> member.node().value())
                        .distinct()
                        .collect(Collectors.joining(", ", " on ", ""));
    }
}
