package org.bolabaden.outrider.core.sidecar;

import io.smallrye.common.annotation.NonBlocking;
import jakarta.enterprise.context.ApplicationScoped;
import org.bolabaden.outrider.core.health.sentinel.PrimaryTrackingStage;
import org.bolabaden.outrider.core.health.sentinel.decision.SentinelObservationMessage;
import org.eclipse.microprofile.reactive.messaging.Incoming;

/**
 * Passes the messages of Sentinels and Redis servers from the channel {@code sentinel-signals} to the stage that finds
 * primaries.
 */
@ApplicationScoped
class SentinelMessageForwarder {
    private final PrimaryTrackingStage primaryTracker;

    SentinelMessageForwarder(PrimaryTrackingStage primaryTracker) {
        this.primaryTracker = primaryTracker;
    }

    // Without @NonBlocking each signal would be handed to a worker, which costs more than processing it.
    @Incoming("sentinel-signals")
    @NonBlocking
    void heard(SentinelObservationMessage message) {
        primaryTracker.observe(message);
    }
}
