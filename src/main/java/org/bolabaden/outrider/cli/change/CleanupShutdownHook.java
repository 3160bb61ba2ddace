package org.bolabaden.outrider.cli.change;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Delays the exit on Ctrl-C until work has cleaned up. The signal interrupts the thread that created this object, and
 * the program ends once that thread has closed it.
 */
final class CleanupShutdownHook implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final Thread worker = Thread.currentThread();
    private final CountDownLatch ended = new CountDownLatch(1);
    private final Thread hook = new Thread(this::await, "end");
    private volatile boolean stopRequested;

    CleanupShutdownHook() {
        Runtime.getRuntime().addShutdownHook(hook);
    }

    private void await() {
        stopRequested = true;
        worker.interrupt();
        try {
            ended.await(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns whether the program was asked to stop. */
    boolean isStopRequested() {
        return stopRequested;
    }

    @Override
    public void close() {
        ended.countDown();
        if (!stopRequested) {
            try {
                Runtime.getRuntime().removeShutdownHook(hook);
            } catch (IllegalStateException endsNow) {
                // The JVM is already shutting down, so the hook cannot be removed. It will not wait: the work has
                // ended.
                return;
            }
        }
    }
}
