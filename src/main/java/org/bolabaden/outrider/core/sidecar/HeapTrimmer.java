package org.bolabaden.outrider.core.sidecar;

import java.time.Duration;
import java.util.function.LongSupplier;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.support.process.NativeImageDetector;

/**
 * Gives the memory of a change back once the change is over. The native executable's collector would keep that garbage
 * until it is about as large as all that lives. A stream of changes causes no collection here, and neither does a heap
 * that has hardly grown. With the {@link YoungGenerationSizer} it saves a small sidecar 8 of 19 MiB. Thread-safe.
 */
final class HeapTrimmer implements Stage {
    static final Duration SETTLE_TIME = Duration.ofSeconds(2);
    private static final Duration WITHOUT_CHANGES = Duration.ofMinutes(1);
    private static final long MIN_GROWTH = 4 << 20;
    private static final int GROWTH_DIVISOR = 3;

    private final LongSupplier nanoTime;
    private final LongSupplier usedBytes;
    private final Runnable collect;
    private volatile long nextCheck;
    private volatile long liveBytes;

    HeapTrimmer(LongSupplier nanoTime, LongSupplier usedBytes, Runnable collect) {
        this.nanoTime = nanoTime;
        this.usedBytes = usedBytes;
        this.collect = collect;
        this.nextCheck = nanoTime.getAsLong() + WITHOUT_CHANGES.toNanos();
    }

    /** Returns the trimmer of this process. On a JVM it does nothing, because that keeps its heap anyway. */
    static HeapTrimmer ofThisProcess() {
        Runtime runtime = Runtime.getRuntime();
        return new HeapTrimmer(
                System::nanoTime,
                () -> NativeImageDetector.IS_NATIVE ? runtime.totalMemory() - runtime.freeMemory() : 0,
                System::gc);
    }

    @Override
    public void configure(Configuration running) {
        nextCheck = nanoTime.getAsLong() + SETTLE_TIME.toNanos();
    }

    /** Returns true once if the heap is to be trimmed now. */
    boolean isDue() {
        long now = nanoTime.getAsLong();
        if (now - nextCheck < 0) {
            return false;
        }
        nextCheck = now + WITHOUT_CHANGES.toNanos();
        return usedBytes.getAsLong() - liveBytes > Math.max(MIN_GROWTH, liveBytes / GROWTH_DIVISOR);
    }

    /** Makes a full collection, which stops all threads for about 3 ms for each MiB that lives. */
    void trim() {
        collect.run();
        liveBytes = usedBytes.getAsLong();
    }
}
