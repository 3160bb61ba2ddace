package org.bolabaden.outrider.endtoend.writes;

import java.util.ArrayList;
import java.util.List;

/** The copies that have taken a project's writes, with a new entry at each change. */
final class Writes {
    private final List<String> turns = new ArrayList<>();

    synchronized void take(String copy) {
        if (turns.isEmpty() || !turns.getLast().equals(copy)) {
            turns.add(copy);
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
}
