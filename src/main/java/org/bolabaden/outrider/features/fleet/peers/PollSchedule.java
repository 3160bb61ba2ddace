package org.bolabaden.outrider.features.fleet.peers;

import java.time.Duration;

/**
 * Decides when a peer is asked again. A peer that is asked to wait answers when its report changes, or else after an
 * interval. It is then asked again at once, so that it can deliver the next change. A peer that does not wait, as in
 * earlier releases, is asked once an interval. Pure.
 *
 * @param interval the time from one request to the next
 * @param waiting whether peers are asked to wait for a change
 */
record PollSchedule(Duration interval, boolean waiting) {
    /** The shortest pause: a peer whose report always changes is asked ten times a second. */
    static final Duration MIN = Duration.ofMillis(100);

    /** The outcome of a request to a peer. */
    enum Outcome {
        /** The peer's report has changed, in any part but its drains. */
        NEWS,
        /** The peer's report is as before. */
        SAME,
        /** The peer gave no response, or a wrong one. */
        FAILED
    }

    /**
     * Returns how long a peer may delay its response while it waits for a change (long polling).
     *
     * @param known true if its last response is known; without that the peer has nothing to compare with
     */
    Duration timeout(boolean known) {
        return waiting && known ? interval : Duration.ZERO;
    }

    /**
     * Returns the pause before the next request to the peer.
     *
     * @param before the outcome of the request before the last
     * @param took the time from the last request to its response
     */
    Duration pause(Outcome before, Outcome outcome, Duration took) {
        if (!waiting) {
            return interval;
        }
        return switch (outcome) {
            case NEWS -> MIN;
            // A peer may end a long poll for a change that it has just reported. Taking it for a peer that does not
            // wait would
            // leave its next change unheard for an interval.
            case SAME -> {
                if (took.compareTo(interval) >= 0) {
                    yield Duration.ZERO;
                }
                yield before == Outcome.NEWS ? MIN : interval.minus(took);
            }
            case FAILED -> interval;
        };
    }
}
