package org.bolabaden.outrider.features.alerts.send;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.bolabaden.outrider.support.time.Backoff;

/**
 * When a receiver that has failed is tried again. The clearer its refusal, the longer the pause: ntfy.sh bans an
 * address that goes on sending beyond its quota, and mail servers ban one that repeats a wrong password. Immutable and
 * pure.
 *
 * @param failures how many attempts in a row have failed
 * @param at when the last of them ended
 */
record DeliveryRetrySchedule(int failures, DeliveryOutcome.Failed last, Instant at) {
    private static final Backoff SOON = new Backoff(Duration.ofSeconds(2), Duration.ofMinutes(5));
    private static final Backoff REFUSED = new Backoff(Duration.ofSeconds(15), Duration.ofMinutes(5));
    private static final Backoff OVER_QUOTA = new Backoff(Duration.ofSeconds(15), Duration.ofMinutes(15));
    private static final Backoff IN_AN_OUTAGE = new Backoff(SOON.first(), Duration.ofMinutes(1));
    // After a power cut the network may come up minutes later than Outrider.
    private static final Backoff WITHOUT_NETWORK = new Backoff(SOON.first(), Duration.ofSeconds(15));
    private static final int ATTEMPTS_WITHOUT_NETWORK = 20;
    private static final Duration A_MOMENT = Duration.ofSeconds(10);

    /** @param outage whether the message reports a new outage */
    Instant next(boolean outage, Instant now) {
        Duration pause = Collections.max(
                List.of(backoff(outage).after(failures), last.retryAfter().orElse(Duration.ZERO)));
        // If the clock was put back, the pause ends instead of growing.
        return now.isBefore(at) ? now : at.plus(pause);
    }

    private Backoff backoff(boolean outage) {
        Backoff passing = outage ? IN_AN_OUTAGE : SOON;
        return switch (last.failure()) {
            case NO_ANSWER -> outage && failures <= ATTEMPTS_WITHOUT_NETWORK ? WITHOUT_NETWORK : passing;
            case SERVER_ERROR -> passing;
            case REFUSED -> REFUSED;
            case LIMITED -> isFault() ? OVER_QUOTA : SOON;
        };
    }

    /** Returns false if the receiver has only asked once for a moment's pause, as chat services do in ordinary use. */
    boolean isFault() {
        return failures > 1
                || last.failure() != DeliveryOutcome.Failure.LIMITED
                || last.retryAfter()
                        .filter(pause -> pause.compareTo(A_MOMENT) <= 0)
                        .isEmpty();
    }
}
