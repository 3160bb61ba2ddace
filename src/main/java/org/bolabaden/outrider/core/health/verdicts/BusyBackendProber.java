package org.bolabaden.outrider.core.health.verdicts;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.bolabaden.outrider.core.config.Backend;

/** Makes the checks beside the schedule that tell a busy backend from a dead one. No method may block. */
public interface BusyBackendProber {
    /** Makes no checks, so that only clients and the regular checks tell. */
    BusyBackendProber NONE = new BusyBackendProber() {
        @Override
        public boolean soon(Backend backend) {
            return false;
        }

        @Override
        public CompletionStage<Boolean> passesWithin(Backend backend, Duration timeout) {
            return CompletableFuture.completedFuture(false);
        }
    };

    /** Brings the backend's next regular check forward, and returns false if it must not be asked. */
    boolean soon(Backend backend);

    /** Makes the backend's check once with a longer timeout. */
    CompletionStage<Boolean> passesWithin(Backend backend, Duration timeout);
}
