package org.bolabaden.outrider.core.sidecar;

import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.support.process.NativeImageDetector;
import org.graalvm.nativeimage.RuntimeOptions;

/**
 * Sizes the native executable's young generation for the registry. The young generation is fully resident, so a small
 * registry gets 1 % of the heap at rest. But each collection of it scans all old objects, which with 5,000 services took
 * half of all time. During the start and a change it has at least 3 %, which saves a fifth of their CPU. Thread-safe.
 *
 * <p>It is set as a share, since the size cannot be changed after the start. An {@code -Xmn} overrides it.
 *
 * <p>One per cent of the heap must be a whole number of the collector's chunks of 512 KiB, as it is with 350 MiB. Else
 * each collection gives the last chunk back to the kernel, and its pages are faulted in again.
 */
final class YoungGenerationSizer implements Stage {
    private static final long MIN_BYTES = 3 << 20;
    private static final long BYTES_PER_SERVICE = 14 << 10;
    private static final int MAX_PERCENT = 11;
    private static final int CHANGING_PERCENT = 3;

    private final LongSupplier nanoTime;
    private final long heapBytes;
    private final IntConsumer setPercent;
    private int atRest = CHANGING_PERCENT;
    private int inForce = CHANGING_PERCENT;
    private long changedAt;

    YoungGenerationSizer(LongSupplier nanoTime, long heapBytes, IntConsumer setPercent) {
        this.nanoTime = nanoTime;
        this.heapBytes = heapBytes;
        this.setPercent = setPercent;
    }

    /** Returns the sizer of this process. On a JVM it does nothing. */
    static YoungGenerationSizer ofThisProcess() {
        return new YoungGenerationSizer(System::nanoTime, Runtime.getRuntime().maxMemory(), percent -> {
            if (NativeImageDetector.IS_NATIVE) {
                RuntimeOptions.set("MaximumYoungGenerationSizePercent", percent);
            }
        });
    }

    @Override
    public void configure(Configuration running) {
        changed(running.registry().services().size());
    }

    synchronized void changed(int services) {
        long desired = Math.max(MIN_BYTES, services * BYTES_PER_SERVICE);
        atRest = Math.clamp(Math.ceilDiv(100 * desired, heapBytes), 1, MAX_PERCENT);
        changedAt = nanoTime.getAsLong();
        set(Math.max(atRest, CHANGING_PERCENT));
    }

    /** Returns true if the last change is over, and the young generation is still larger than at rest. */
    synchronized boolean isTooLarge() {
        return inForce > atRest && nanoTime.getAsLong() - changedAt >= HeapTrimmer.SETTLE_TIME.toNanos();
    }

    synchronized void shrink() {
        if (isTooLarge()) {
            set(atRest);
        }
    }

    private void set(int percent) {
        inForce = percent;
        setPercent.accept(percent);
    }
}
