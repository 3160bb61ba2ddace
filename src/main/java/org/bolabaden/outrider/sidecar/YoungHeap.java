package org.bolabaden.outrider.sidecar;

import org.bolabaden.outrider.registry.Configuration;
import org.bolabaden.outrider.registry.Stage;
import org.graalvm.nativeimage.RuntimeOptions;

/**
 * Lets the native executable's heap for new objects grow with the registry. It is resident whole, so that it is small as a rule;
 * but with 5,000 services a small one spends half of all time on collections.
 */
final class YoungHeap implements Stage {

    private static final String OPTION = "MaxNewSize";
    private static final long BYTES_PER_SERVICE = 12 << 10;
    private static final long MOST_BYTES = 48 << 20;

    @Override
    public void configure(Configuration running) {
        if (System.getProperty("org.graalvm.nativeimage.imagecode") != null) {
            long wanted = Math.min(
                    MOST_BYTES,
                    BYTES_PER_SERVICE * running.registry().services().size());
            // Who gave a small -Xmx needs it for what stays.
            wanted = Math.min(wanted, Runtime.getRuntime().maxMemory() / 4);
            if (wanted > RuntimeOptions.<Long>get(OPTION)) {
                RuntimeOptions.set(OPTION, wanted);
            }
        }
    }
}
