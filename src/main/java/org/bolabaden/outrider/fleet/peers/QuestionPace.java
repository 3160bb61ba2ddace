package org.bolabaden.outrider.fleet.peers;

import java.time.Duration;

/**
 * Decides when a peer is asked again. A peer that is asked to wait answers when it has news, or else after an interval.
 * It is then asked again at once, so that it can deliver the next news. A peer that does not wait, as in earlier
 * releases, is asked once an interval. Pure.
 *
 * @param interval the time from one request to the next
 * @param waiting whether peers are asked to wait for news
 */
record QuestionPace(Duration interval, boolean waiting) {
    /** The shortest pause: a peer that always has news is asked ten times a second. */
    static final Duration SHORTEST = Duration.ofMillis(100);

    /** The outcome of a request to a peer. */
    enum Outcome {
        /** The routes that the peer offers, or those that it reports as healthy, have changed. */
        NEWS,
        /** The peer offers the same routes as before, and reports the same ones as healthy. */
        SAME,
        /** The peer gave no answer, or a wrong one. */
        FAILED
    }

    /**
     * Returns how long a peer may delay its answer while it waits for news (long polling).
     *
     * @param known true if its last answer is known; without that the peer has nothing to compare with
     */
    Duration patience(boolean known) {
        return waiting && known ? interval : Duration.ZERO;
    }

    /**
     * Returns the pause before the next request to the peer.
     *
     * @param took the time from the last request to its answer
     */
    Duration pause(Outcome outcome, Duration took) {
        if (!waiting) {
            return interval;
        }
        return switch (outcome) {
            case NEWS -> SHORTEST;
            case SAME -> took.compareTo(interval) < 0 ? interval.minus(took) : Duration.ZERO;
            case FAILED -> interval;
        };
    }
}
