package org.bolabaden.outrider.endtoend.writes;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The writes of one project, counted by the data set that has them. A write is in the right place if its data set has
 * all earlier ones. So a move that copies the data splits nothing, and the data set that it leaves behind is stale from
 * the next write on.
 */
final class Writes {
    private final Map<String, Integer> stored = new TreeMap<>();
    private final Map<String, Integer> taken = new TreeMap<>();
    private final List<String> turns = new ArrayList<>();
    private int total;
    private Optional<String> firstFault = Optional.empty();

    synchronized void take(String dataSet) {
        int present = stored.getOrDefault(dataSet, 0);
        if (present < total) {
            fault("%s took a write while it had %d of the %d earlier ones".formatted(dataSet, present, total));
        }
        stored.put(dataSet, present + 1);
        taken.merge(dataSet, 1, Integer::sum);
        total++;
        if (turns.isEmpty() || !turns.getLast().equals(dataSet)) {
            turns.add(dataSet);
        }
    }

    synchronized void copy(String from, String to) {
        stored.put(to, stored.getOrDefault(from, 0));
    }

    synchronized void delete(String dataSet) {
        stored.remove(dataSet);
    }

    synchronized void fault(String what) {
        firstFault = firstFault.or(() -> Optional.of(what));
    }

    synchronized Optional<String> firstFault() {
        return firstFault;
    }

    /** Returns who has taken writes, with a new entry at each change. */
    synchronized List<String> turns() {
        return List.copyOf(turns);
    }

    /** Returns how many writes each data set has taken from clients. */
    synchronized Map<String, Integer> taken() {
        return new TreeMap<>(taken);
    }
}
