package org.bolabaden.outrider.alone;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Actions in the order of their times, and for one time in the order in which they were added. */
final class Schedule {
    interface Action {
        void run() throws Exception;
    }

    private final TreeMap<Double, List<Action>> actions = new TreeMap<>();

    void add(double at, Action action) {
        actions.computeIfAbsent(at, any -> new ArrayList<>()).add(action);
    }

    void runUntil(double now) throws Exception {
        while (!isDone() && actions.firstKey() <= now) {
            for (Action action : actions.pollFirstEntry().getValue()) {
                action.run();
            }
        }
    }

    boolean isDone() {
        return actions.isEmpty();
    }
}
