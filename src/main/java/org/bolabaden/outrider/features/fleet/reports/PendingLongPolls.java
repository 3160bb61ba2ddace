package org.bolabaden.outrider.features.fleet.reports;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The requests that wait until this node has a changed report for its peers. Each is released once. Thread-safe, and
 * never blocks.
 */
public final class PendingLongPolls {
    private final Set<Runnable> waiting = ConcurrentHashMap.newKeySet();

    /** Adds a waiter, which is run on the thread that releases it, and must not block. */
    public void add(Runnable waiter) {
        waiting.add(waiter);
    }

    /** Runs the waiter, unless it was released before. */
    public void release(Runnable waiter) {
        if (waiting.remove(waiter)) {
            waiter.run();
        }
    }

    public void releaseAll() {
        waiting.forEach(this::release);
    }
}
