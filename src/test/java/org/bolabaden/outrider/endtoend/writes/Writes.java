package org.bolabaden.outrider.endtoend.writes;

import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;

/** The copies that have taken a project's writes, with a new entry at each change. */
final class Writes {
    private final List<String> turns = new ArrayList<>();
    private final List<String> changes = new ArrayList<>();

    synchronized void take(String copy, String door) {
        if (turns.isEmpty() || !turns.getLast().equals(copy)) {
            turns.add(copy);
            changes.add("%s to %s by %s".formatted(LocalTime.now(), copy, door));
        }
    }

    synchronized List<String> turns() {
        return List.copyOf(turns);
    }

    /** Returns true if only those copies took writes, and in that order. */
    synchronized boolean wentOnlyTo(List<Copy> copies) {
        int found = 0;
        for (Copy copy : copies) {
            if (found < turns.size() && turns.get(found).equals(copy.toString())) {
                found++;
            }
        }
        return found == turns.size();
    }

    @Override
    public synchronized String toString() {
        return changes.stream().limit(20).toList().toString();
    }
}
