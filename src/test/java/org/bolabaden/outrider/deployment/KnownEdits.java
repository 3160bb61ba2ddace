package org.bolabaden.outrider.deployment;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Which edits each node should have. An item is a setting, or whether a file exists. Each item's edits are numbered in
 * their order, and a run gives a node the higher number of each item. This knows nothing of merge bases. Immutable.
 *
 * @param shared the edits that each node has sent or taken, and so passes on to a node that has missed them
 */
record KnownEdits(Map<Integer, Map<String, Integer>> byNode, Map<Integer, Map<String, Integer>> shared) {
    private static final Map<Integer, Map<String, Integer>> UNEDITED = Map.of(1, Map.of(), 2, Map.of(), 3, Map.of());
    static final KnownEdits NONE = new KnownEdits(UNEDITED, UNEDITED);

    /** Returns the number of the item's last edit that the node has, or 0. */
    int of(int node, String item) {
        return byNode.get(node).getOrDefault(item, 0);
    }

    /** Returns true if an edit of the item on that node conflicts with none of another node. */
    boolean isCurrent(int node, String item) {
        return byNode.keySet().stream().allMatch(other -> of(other, item) <= of(node, item));
    }

    KnownEdits edited(int node, String item, int number) {
        return new KnownEdits(with(byNode, node, Map.of(item, number)), shared);
    }

    KnownEdits sent(int from, List<Integer> to) {
        KnownEdits next = taking(from, byNode.get(from));
        for (int node : to) {
            next = next.taking(node, byNode.get(from));
        }
        return next;
    }

    /** The node takes what it has missed of the other node's earlier runs. */
    KnownEdits caughtUp(int node, int other) {
        return taking(node, shared.get(other));
    }

    private KnownEdits taking(int node, Map<String, Integer> edits) {
        return new KnownEdits(with(byNode, node, edits), with(shared, node, edits));
    }

    private static Map<Integer, Map<String, Integer>> with(
            Map<Integer, Map<String, Integer>> byNode, int node, Map<String, Integer> edits) {
        Map<String, Integer> own = new HashMap<>(byNode.get(node));
        edits.forEach((item, number) -> own.merge(item, number, Math::max));
        Map<Integer, Map<String, Integer>> all = new HashMap<>(byNode);
        all.put(node, Map.copyOf(own));
        return Map.copyOf(all);
    }
}
