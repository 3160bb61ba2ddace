package org.bolabaden.outrider.support.files;

import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Writes one file for a thread that must not wait for a disk. One write runs at a time and one waits: a newer write
 * replaces the waiting one, so each has to write the whole state. The writer has a thread only while there is something
 * to write.
 */
public final class BackgroundWriter implements AutoCloseable {
    // A shutdown waits this long for a write: enough for a busy disk, without waiting for ever for one that hangs.
    private static final Duration AT_STOP = Duration.ofSeconds(3);

    private final ThreadPoolExecutor executor;

    /** Creates a writer whose thread has the given name. */
    public BackgroundWriter(String name) {
        executor = new ThreadPoolExecutor(
                1,
                1,
                5,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(1),
                Thread.ofPlatform().name(name).daemon().factory(),
                new ThreadPoolExecutor.DiscardOldestPolicy());
        executor.allowCoreThreadTimeOut(true);
    }

    /** Runs the write soon, unless a newer one replaces it. Never blocks. */
    public void submit(Runnable write) {
        executor.execute(write);
    }

    /** Waits for the submitted writes, and ignores later ones. */
    @Override
    public void close() {
        executor.shutdown();
        try {
            executor.awaitTermination(AT_STOP.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
