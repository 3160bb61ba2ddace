package org.bolabaden.outrider.core.health.probe.engine;

import org.bolabaden.outrider.core.health.ratelimit.TraefikProbeRateLimiter;
import org.jspecify.annotations.Nullable;

/**
 * Tells an edge's rate limiter how one connection fares until its handshake has ended. Only the time in which the
 * connection waits for the edge is counted, not that in which this process computes. Confined to the loop's thread.
 */
final class TraefikHandshakeLatencyTracker {
    private static final int MAX_ROUND_TRIPS = 2;

    private final ScheduledCheck scheduled;
    private final ThrottledCheckQueue queue;
    private final TraefikProbeRateLimiter rateLimiter;
    private long waited;
    private long waitingSince;
    private boolean waiting;

    private TraefikHandshakeLatencyTracker(ScheduledCheck scheduled, ThrottledCheckQueue queue) {
        this.scheduled = scheduled;
        this.queue = queue;
        this.rateLimiter = queue.rateLimiter;
    }

    /**
     * Returns the observer for a check's connection; null unless the check holds a place at the edge that it connects
     * to.
     */
    static @Nullable TraefikHandshakeLatencyTracker of(ScheduledCheck scheduled) {
        ScheduledCheck whole = scheduled.whole();
        ThrottledCheckQueue queue = whole.edge;
        return queue == null || scheduled.prepared.backend.check().common().elsewhere()
                ? null
                : new TraefikHandshakeLatencyTracker(whole, queue);
    }

    /** Records the connect. A connection without TLS needs its place no longer. */
    void connected(long nanos, boolean tls) {
        rateLimiter.connected(nanos);
        queue.connected(scheduled);
        waited = -MAX_ROUND_TRIPS * nanos;
        if (!tls) {
            queue.remove(scheduled);
        }
    }

    void missed() {
        rateLimiter.missed();
    }

    void waits(long now) {
        waiting = true;
        waitingSince = now;
    }

    void goesOn(long now) {
        waited += waiting ? now - waitingSince : 0;
        waiting = false;
    }

    void answered() {
        rateLimiter.answered(waited);
        queue.remove(scheduled);
    }

    void timedOut(long now) {
        goesOn(now);
        rateLimiter.timedOut(waited);
    }

    /** Returns true if the edge is at work, so that it will answer this handshake too. */
    boolean isQueued(long timeout) {
        return rateLimiter.hasAnsweredWithin(timeout) || rateLimiter.answersLate();
    }
}
