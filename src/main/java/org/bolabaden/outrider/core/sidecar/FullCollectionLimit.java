package org.bolabaden.outrider.core.sidecar;

import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.support.process.NativeImageDetector;
import org.graalvm.nativeimage.RuntimeOptions;

/**
 * Makes the native executable's full collections rarer on a node with many services. The collector gives them half of its
 * time, with or without garbage, which was 18 % of all CPU among 600 containers that change. A small sidecar keeps that
 * share, since it saves 2 MiB of its 12. {@link HeapTrimmer} frees the old garbage of a large one.
 */
final class FullCollectionLimit implements Stage {
    private static final int MANY_SERVICES = 40;
    private static final int YOUNG_PERCENT_OF_FEW = 50;
    private static final int YOUNG_PERCENT_OF_MANY = 85;

    @Override
    public void configure(Configuration running) {
        if (NativeImageDetector.IS_NATIVE) {
            RuntimeOptions.set(
                    "PercentTimeInIncrementalCollection",
                    running.registry().services().size() < MANY_SERVICES
                            ? YOUNG_PERCENT_OF_FEW
                            : YOUNG_PERCENT_OF_MANY);
        }
    }
}
