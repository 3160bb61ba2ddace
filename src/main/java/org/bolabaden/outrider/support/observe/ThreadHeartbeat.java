package org.bolabaden.outrider.support.observe;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Shows whether a long-running thread is still working. The thread beats in each iteration of its loop. If it has
 * ended, or has not beaten for longer than any iteration may take, the process cannot recover by itself, and so reports
 * that it is not live.
 */
public final class ThreadHeartbeat {
    private static final int FAILURES_THAT_LAST = 3;

    private final AtomicInteger failedIterations = new AtomicInteger();
    private final Thread thread;
    private final long maxNanos;
    private volatile long last;

    /**
     * Creates the heartbeat of a thread, counting from now.
     *
     * @param maxIteration the longest that an iteration may take: its own deadlines plus a wide margin
     */
    public ThreadHeartbeat(Thread thread, Duration maxIteration) {
        this.thread = thread;
        this.maxNanos = maxIteration.toNanos();
        this.last = System.nanoTime();
    }

    /** Records that the thread has begun another iteration. */
    public void beat() {
        last = System.nanoTime();
    }

    /** The thread's name. */
    public String name() {
        return thread.getName();
    }

    /**
     * Returns what is wrong with the thread.
     *
     * @param now the current {@link System#nanoTime}
     * @return empty if the thread is working or has not been started yet
     */
    public Optional<String> fault(long now) {
        return switch (thread.getState()) {
            case NEW -> Optional.empty();
            case TERMINATED -> Optional.of("has ended");
            default -> {
                long silent = now - last;
                yield silent > maxNanos
                        ? Optional.of(
                                "has been stuck for " + Duration.ofNanos(silent).toSeconds() + " s")
                        : Optional.empty();
            }
        };
    }

    /** Records how an iteration has ended. */
    void ended(boolean failed) {
        failedIterations.set(failed ? failedIterations.get() + 1 : 0);
    }

    /** Returns true if the thread's last iterations have all ended with a bug. */
    public boolean keepsFailing() {
        return failedIterations.get() >= FAILURES_THAT_LAST;
    }
}
