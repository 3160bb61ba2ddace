package org.bolabaden.outrider.deployment;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Which edits each node should have. An item is a setting, or whether a file exists. Each item's edits are numbered in
 * their order, and a run gives a node the higher number of each item. This knows nothing of merge bases. Immutable.
 */
record KnownEdits(Map<Integer, Map<String, Integer>> byNode) {
    static final KnownEdits NONE = new KnownEdits(Map.of(1, Map.of(), 2, Map.of(), 3, Map.of()));

    /** Returns the number of the item's last edit that the node has, or 0. */
    int of(int node, String item) {
        return byNode.get(node).getOrDefault(item, 0);
    }

    /** Returns true if an edit of the item on that node conflicts with none of another node. */
    boolean isCurrent(int node, String item) {
        return byNode.keySet().stream().allMatch(other -> of(other, item) <= of(node, item));
    }

    KnownEdits edited(int node, String item, int number) {
        return with(node, Map.of(item, number));
    }

    KnownEdits sent(int from, List<Integer> to) {
        KnownEdits next = this;
        for (int node : to) {
            next = next.with(node, byNode.get(from));
        }
        return next;
    }

    private KnownEdits with(int node, Map<String, Integer> edits) {
        Map<String, Integer> own = new HashMap<>(byNode.get(node));
        edits.forEach((item, number) -> own.merge(item, number, Math::max));
        Map<Integer, Map<String, Integer>> all = new HashMap<>(byNode);
        all.put(node, Map.copyOf(own));
        return new KnownEdits(Map.copyOf(all));
    }
}
