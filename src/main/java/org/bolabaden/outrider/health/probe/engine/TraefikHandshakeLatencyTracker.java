package org.bolabaden.outrider.health.probe.engine;

import org.bolabaden.outrider.health.ratelimit.TraefikProbeRateLimiter;
import org.jspecify.annotations.Nullable;

/**
 * Tells an edge's budget how one connection fares until its handshake has ended. Only the time in which the connection
 * waits for the edge is counted, not that in which this process computes. Confined to the loop's thread.
 */
final class TraefikHandshakeLatencyTracker {
    private static final int MAX_ROUND_TRIPS = 2;

    private final ScheduledCheck target;
    private final ThrottledCheckQueue queue;
    private final TraefikProbeRateLimiter budget;
    private long waited;
    private long waitingSince;
    private boolean waiting;

    private TraefikHandshakeLatencyTracker(ScheduledCheck target, ThrottledCheckQueue queue) {
        this.target = target;
        this.queue = queue;
        this.budget = queue.budget;
    }

    /** Returns the observer for a check's connection; null unless the check holds a place at the edge that it connects to. */
    static @Nullable TraefikHandshakeLatencyTracker of(ScheduledCheck target) {
        ScheduledCheck whole = target.whole();
        ThrottledCheckQueue queue = whole.edge;
        return queue == null || target.plan.backend.check().common().elsewhere()
                ? null
                : new TraefikHandshakeLatencyTracker(whole, queue);
    }

    /** Records the connect. A connection without TLS needs its place no longer. */
    void connected(long nanos, boolean tls) {
        budget.connected(nanos);
        queue.connected(target);
        waited = -MAX_ROUND_TRIPS * nanos;
        if (!tls) {
            queue.remove(target);
        }
    }

    void missed() {
        budget.missed();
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
        budget.answered(waited);
        queue.remove(target);
    }

    void timedOut(long now) {
        goesOn(now);
        budget.timedOut(waited);
    }

    /** Returns true if the edge is at work, so that it will answer this handshake too. */
    boolean isQueued(long timeout) {
        return budget.hasAnsweredWithin(timeout) || budget.answersLate();
    }
}
