package org.bolabaden.outrider.core.haproxy.socket;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.bolabaden.outrider.support.observe.TimerCoalescer;

/**
 * The clock and the sleep of the code that talks to HAProxy. A simulation supplies its own, in which the simulated
 * world goes on during a wait.
 */
public interface Ticker {
    /** The machine's real clock. */
    Ticker SYSTEM = new Ticker() {
        @Override
        public long nanos() {
            return System.nanoTime();
        }

        @Override
        public void sleep(long nanos) {
            LockSupport.parkNanos(nanos);
        }

        @Override
        public long inStep(long period) {
            return TimerCoalescer.pause(Duration.ofNanos(period)).toNanos();
        }
    };

    /** As {@link System#nanoTime()}: only differences mean something. */
    long nanos();

    /** Waits for the given nanoseconds, or less if the thread is woken. */
    void sleep(long nanos);

    /**
     * Returns the nanoseconds to wait before periodic work. The real clock shortens the period slightly, so that
     * threads wake together: see {@link TimerCoalescer}.
     */
    default long inStep(long period) {
        return period;
    }
}
