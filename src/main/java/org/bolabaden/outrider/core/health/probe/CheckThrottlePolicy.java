package org.bolabaden.outrider.core.health.probe;

import org.bolabaden.outrider.core.health.ratelimit.TraefikProbeRateLimiter;

/** The rate limiter to which a check is charged, and how long the check may wait for its turn. */
public record CheckThrottlePolicy(TraefikProbeRateLimiter rateLimiter, Urgency urgency) {
    /** The kinds of waiting check, in the order in which they start. */
    public enum Urgency {
        /** The user has set the check's pace. It is counted, and does not wait. */
        AT_ONCE,
        /** The check may confirm a fault. It skips the pause, and has a few places of its own. */
        URGENT,
        /**
         * The check may bring a backend into service, and is not repeated. It skips the pause if no other is under way.
         */
        FIRST,
        /** The check probably repeats a known result. */
        ROUTINE
    }
}
