package org.bolabaden.outrider.core.plan;

import java.time.Instant;
import java.util.Optional;
import org.bolabaden.outrider.core.health.verdicts.BackendHealth;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;

/**
 * What is known of one backend when a plan is made.
 *
 * @param verdict whether it may serve
 * @param recovered when it came back after being down; empty if it did not
 * @param httpStatus the HTTP status of its last check; 0 if there was none
 */
public record BackendHealthForPlanning(BackendVerdict verdict, Optional<Instant> recovered, int httpStatus) {
    public static BackendHealthForPlanning of(BackendHealth health) {
        return new BackendHealthForPlanning(health.verdict(), health.recovered(), health.lastStatus());
    }

    /** Returns the snapshot of a backend of which only the verdict is known. */
    public static BackendHealthForPlanning of(BackendVerdict verdict) {
        return new BackendHealthForPlanning(verdict, Optional.empty(), 0);
    }
}
