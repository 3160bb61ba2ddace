package org.bolabaden.outrider.core.health.ratelimit;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * The one rate limit for all that this node asks of one edge. Thread-safe, and never blocks.
 *
 * <p>A proxy signs a handshake even if its client has left. Checks that time out and are repeated can therefore keep a
 * proxy overloaded for ever. Two limits prevent that:
 *
 * <ul>
 *   <li>Only a {@linkplain #window few} handshakes are under way at once, so a client never waits behind many.
 *   <li>When the edge keeps a connection waiting, all requests take {@linkplain #spend turns}, with a pause of twice
 *       that wait between them. The pause halves every two seconds, and shrinks with each prompt response. A prompt
 *       edge has no pause.
 * </ul>
 *
 * <p>Waits are counted without the round trips and without the application's time for a page. A distant node or a
 * slow application thus lowers no limit.
 */
public final class TraefikProbeRateLimiter {
    // A Traefik that has used up its CPU quota stands still for less than 100 ms. A longer wait is a queue.
    private static final long QUEUED = Duration.ofMillis(150).toNanos();
    // Clients notice such a wait, and it is near the default timeout of a check.
    private static final long LATE = Duration.ofMillis(400).toNanos();
    private static final long MAX_PAUSE = Duration.ofSeconds(2).toNanos();
    private static final long MIN_PAUSE = Duration.ofMillis(10).toNanos();
    private static final long MAX_WAIT = Duration.ofSeconds(3).toNanos();
    private static final long HALF_LIFE = Duration.ofSeconds(2).toNanos();
    private static final double AFTER_PROMPT_RESPONSE = 0.8;
    // A late response or a timeout counts for this long, which covers the pause between two probes and a late
    // response.
    private static final long MEMORY = Duration.ofSeconds(8).toNanos();
    private static final int LATE_RESPONSES_UNTIL_SLOW = 3;
    private static final int MIN_WINDOW = 2;
    private static final int MAX_WINDOW = 32;
    // A handshake takes two round trips. One more place for each 10 ms of a round trip allows 50 handshakes a second.
    private static final long ROUND_TRIP_PER_PLACE = Duration.ofMillis(10).toNanos();

    private final LongSupplier nanoTime;
    private long lateAt;
    private double pause;
    private long pauseSince;
    private long nextSlot;
    private long roundTrip;
    private boolean unreachable;
    private long lastResponse;
    private long lastTimeout;
    private int lateResponses;

    /** What a request costs the edge. */
    public enum Cost {
        /** A new TLS connection, for which the edge computes a signature. */
        HANDSHAKE(1),
        /** A poll of the API, or a test that needs no signature. */
        LIGHT(0.25);

        private final double slots;

        Cost(double slots) {
            this.slots = slots;
        }
    }

    /** Creates the rate limiter of an edge of which nothing is known. */
    public TraefikProbeRateLimiter(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        long longAgo = nanoTime.getAsLong() - MEMORY;
        pauseSince = longAgo;
        nextSlot = longAgo;
        lastResponse = longAgo;
        lateAt = longAgo;
        lastTimeout = longAgo;
    }

    /**
     * Counts a request, and returns how long its caller must wait before it makes the next. Callers that wait so get
     * their turns in the order in which they came.
     */
    public synchronized Duration spend(Cost cost) {
        long now = nanoTime.getAsLong();
        long share = (long) (pause(now) * cost.slots);
        long wait = share == 0 ? 0 : Math.min(Math.max(0, nextSlot - now) + share, MAX_WAIT);
        nextSlot = now + wait;
        return Duration.ofNanos(wait);
    }

    /** Returns how many handshakes may be under way at once. */
    public synchronized int window() {
        return (int) Math.min(MIN_WINDOW + roundTrip / ROUND_TRIP_PER_PLACE, MAX_WINDOW);
    }

    /** Returns the nanoseconds that the last connect has taken. */
    public synchronized long roundTrip() {
        return roundTrip;
    }

    /** Records that the edge has taken a connection after that many nanoseconds. */
    public synchronized void connected(long nanos) {
        roundTrip = nanos;
        unreachable = false;
    }

    /** Records that the edge has taken no connection. */
    public synchronized void missed() {
        unreachable = true;
    }

    /** Records a response for which the edge needed that many nanoseconds of its own. */
    public synchronized void answered(long waited) {
        long now = nanoTime.getAsLong();
        lastResponse = now;
        if (waited < QUEUED) {
            setPause(pause(now) * AFTER_PROMPT_RESPONSE, now);
            return;
        }
        shrink(waited, now);
        if (waited >= LATE) {
            // Responses that have waited together count once, so that one stop of a proxy does not make it slow.
            boolean separate = now - waited - lateAt >= 0;
            lateResponses = answersLate() ? Math.min(lateResponses + (separate ? 1 : 0), LATE_RESPONSES_UNTIL_SLOW) : 1;
            lateAt = now;
        }
    }

    /** Records that the edge has left a connection without a response for that many nanoseconds. */
    public synchronized void timedOut(long waited) {
        if (waited >= QUEUED) {
            lastTimeout = nanoTime.getAsLong();
            shrink(waited, lastTimeout);
        }
    }

    /** Returns true if the last attempt to connect has failed. Further attempts cost the edge nothing. */
    public synchronized boolean isUnreachable() {
        return unreachable;
    }

    /** Returns true if the edge has answered any connection within that many nanoseconds. */
    public synchronized boolean hasAnsweredWithin(long nanos) {
        return nanoTime.getAsLong() - lastResponse < Math.min(nanos, MEMORY);
    }

    /** Returns true if the edge has lately answered late. A timeout there does not show that it hangs. */
    public synchronized boolean answersLate() {
        return !unreachable && nanoTime.getAsLong() - lateAt < MEMORY;
    }

    /** Returns true if the edge answers late or not at all, which explains a request that got no response. */
    public synchronized boolean isBehind() {
        return answersLate() || responsiveness() == TraefikResponsiveness.STALLED;
    }

    public synchronized TraefikResponsiveness responsiveness() {
        if (answersLate() && lateResponses >= LATE_RESPONSES_UNTIL_SLOW) {
            return TraefikResponsiveness.SLOW;
        }
        boolean unanswered = lastTimeout - lastResponse > 0 && nanoTime.getAsLong() - lastTimeout < MEMORY;
        return unanswered && !unreachable ? TraefikResponsiveness.STALLED : TraefikResponsiveness.PROMPT;
    }

    private void shrink(long waited, long now) {
        setPause(Math.max(pause(now), Math.min(2.0 * waited, (double) MAX_PAUSE)), now);
    }

    private void setPause(double nanos, long now) {
        pause = nanos;
        pauseSince = now;
    }

    private double pause(long now) {
        double left = pause == 0 ? 0 : pause * Math.pow(2, (double) (pauseSince - now) / HALF_LIFE);
        return left < MIN_PAUSE ? 0 : left;
    }
}
