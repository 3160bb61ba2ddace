package org.bolabaden.outrider.haproxy;

import java.util.concurrent.locks.LockSupport;

/**
 * The clock and the sleep of the code that talks to HAProxy. A simulation supplies its own, in which the simulated
 * world goes on during a wait.
 */
interface Ticker {
    /** The machine's real clock. */
    Ticker SYSTEM = new Ticker() {
        @Override
        public long nanos() {
            return System.nanoTime();
        }

        @Override
        public void rest(long nanos) {
            LockSupport.parkNanos(nanos);
        }
    };

    /** As {@link System#nanoTime()}: only differences mean something. */
    long nanos();

    /** Waits for the given nanoseconds, or less if the thread is woken. */
    void rest(long nanos);
}
