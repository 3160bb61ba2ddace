package org.bolabaden.outrider.features.distribution.git;

import java.time.Duration;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Coordinates rounds of work that one thread does and any thread may request. A request is served by the next round
 * that begins, so that the round sees everything that existed at the request. All requests made before it begins share
 * it.
 */
final class TaskTriggerCoalescer {
    private long requested;
    private long begun;
    private long done;

    /** Requests another run of the worker's task, and returns the number by which to wait for that run. */
    synchronized long request() {
        requested = begun + 1;
        return requested;
    }

    /**
     * Waits for the worker to finish the run with this number, but no longer than {@code timeout}.
     *
     * @return whether it has ended
     */
    synchronized boolean await(long number, Duration timeout) throws InterruptedException {
        Deadline deadline = Deadline.after(timeout);
        while (done < number && !deadline.hasPassed()) {
            // The wait is at least 1 ms, because wait(0) would wait forever.
            wait(Math.max(1, deadline.remaining().toMillis()));
        }
        return done >= number;
    }

    /** Returns whether a run of the worker's task was requested and has not begun yet. */
    synchronized boolean isRequested() {
        return requested > begun;
    }

    /** Runs one round of work, and wakes the threads that wait for it. */
    void run(Runnable work) {
        synchronized (this) {
            begun++;
        }
        try {
            work.run();
        } finally {
            synchronized (this) {
                done = begun;
                notifyAll();
            }
        }
    }
}
