package org.bolabaden.outrider.sidecar;

import org.bolabaden.outrider.config.registry.Configuration;
import org.bolabaden.outrider.config.registry.Stage;
import org.bolabaden.outrider.support.process.NativeImageDetector;
import org.graalvm.nativeimage.RuntimeOptions;

/**
 * Sizes the native executable's young generation for the registry, once the start and its garbage are over. The young
 * generation is fully resident, so a small registry gets 1 % of the heap. But each collection of it scans all old
 * objects, which with 5,000 services took half of all time.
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

    @Override
    public void configure(Configuration running) {
        if (NativeImageDetector.IS_NATIVE) {
            RuntimeOptions.set(
                    "MaximumYoungGenerationSizePercent",
                    percent(
                            running.registry().services().size(),
                            Runtime.getRuntime().maxMemory()));
        }
    }

    private static int percent(int services, long heapBytes) {
        long desired = Math.max(MIN_BYTES, services * BYTES_PER_SERVICE);
        return Math.clamp(Math.ceilDiv(100 * desired, heapBytes), 1, MAX_PERCENT);
    }
}
