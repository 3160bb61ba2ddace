package org.bolabaden.outrider.features.distribution.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Some {@link ListedNode}s, node1 at 10.8.0.1 and so on, with their links and their clock. */
final class ListedFleet {
    // Each round takes two seconds. An unlisted node's version is tried every twenty rounds.
    private static final int ROUNDS_TO_SETTLE = 25;

    final List<ListedNode> nodes = new ArrayList<>();
    final String whole;

    private final Set<Planted> planted;
    private final Set<Set<ListedNode>> cut = new HashSet<>();
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");

    /** The rules of earlier releases, which a test can bring back one by one. */
    enum Planted {
        NOTHING_IS_HELD,
        ONLY_POLLED_PEERS_ARE_HEARD,
        EVERY_CALLER_IS_ADMITTED,
        REMOVED_NODES_ARE_BELIEVED
    }

    ListedFleet(Path directory, int count, Planted... faults) throws IOException, InterruptedException {
        planted = Set.of(faults);
        whole = IntStream.rangeClosed(1, count)
                .mapToObj(ListedFleet::entry)
                .collect(Collectors.joining("", "version: 1\nnodes:\n", ""));
        for (int n = 1; n <= count; n++) {
            nodes.add(new ListedNode(this, directory.resolve("node" + n), "node" + n, "10.8.0." + n, whole));
        }
        nodes.forEach(ListedNode::start);
        rounds(2);
    }

    static String entry(int node) {
        return "  node%d: {address: 10.8.0.%d}\n".formatted(node, node);
    }

    ListedNode node(int number) {
        return nodes.get(number - 1);
    }

    /** The whole list but for those nodes. */
    String without(int... numbers) {
        String text = whole;
        for (int number : numbers) {
            text = text.replace(entry(number), "");
        }
        return text;
    }

    Map<String, String> rightList() {
        return nodes.stream().collect(Collectors.toMap(node -> node.name.value(), node -> node.address));
    }

    boolean has(Planted fault) {
        return planted.contains(fault);
    }

    Instant now() {
        return now;
    }

    void pass(Duration time) {
        now = now.plus(time);
    }

    Optional<ListedNode> reached(ListedNode from, String address) {
        return nodes.stream()
                .filter(node -> node.address.equals(address) && node.isRunning() && !node.equals(from))
                .filter(node -> !cut.contains(Set.of(from, node)))
                .findFirst();
    }

    void fetched(ListedNode by, ListedNode from) {
        assertThat(from.lists(by))
                .as("%s gives its registry only to listed nodes, not to %s", from, by)
                .isTrue();
    }

    void cut(ListedNode one, ListedNode other) {
        if (!one.equals(other)) {
            cut.add(Set.of(one, other));
        }
    }

    void isolate(ListedNode node) {
        nodes.forEach(other -> cut(node, other));
    }

    /** Mends all links, and starts the dead nodes. */
    void heal() {
        cut.clear();
        nodes.stream().filter(node -> !node.isRunning()).forEach(ListedNode::start);
    }

    void rounds(int count) throws InterruptedException {
        for (int round = 0; round < count; round++) {
            pass(Duration.ofSeconds(2));
            for (ListedNode node : nodes) {
                node.round();
            }
        }
    }

    void settle() throws InterruptedException {
        rounds(ROUNDS_TO_SETTLE);
    }

    void assertWhole() {
        assertThat(nodes).as("all nodes have the right list").allSatisfy(node -> {
            assertThat(node.list()).as("%s", node).isEqualTo(rightList());
            assertThat(node.causes()).as("%s", node).isEmpty();
        });
    }
}
