package org.bolabaden.outrider.features.certificates.order;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.features.certificates.order.acme.FailedChallenge;
import org.bolabaden.outrider.features.certificates.order.acme.TimeMinMax;
import org.bolabaden.outrider.features.fleet.certificates.CertificateMetadata;
import org.bolabaden.outrider.support.time.Backoff;

/**
 * Decides when the fleet asks the CA again after a refusal. Pure.
 *
 * <p>Let's Encrypt allows five failed validations of a name at once, and forgives one every twelve minutes. The fleet's
 * own retries use four of them. The fifth is kept for the moment at which the user has fixed something. A name that
 * fails about a thousand times in a row is blocked, so every schedule ends at a few attempts a day.
 */
final class OrderRetryPolicy {
    static final Duration FORGIVENESS = Duration.ofMinutes(12);

    private static final int AT_ONCE = 5;
    private static final Duration DAY = Duration.ofDays(1);
    private static final List<Duration> USUAL =
            List.of(Duration.ofMinutes(1), Duration.ofMinutes(10), Duration.ofMinutes(100));
    private static final Backoff PROMISING = new Backoff(Duration.ofSeconds(15), FORGIVENESS);
    // A challenge that may pass by luck is tried as often as the limit allows up to this count, and then hourly up to
    // twice this count.
    private static final int EAGER_FAILURES = 16;
    // The addresses of a name behind a CDN may change at every lookup.
    private static final Duration BETWEEN_LATE_CHANGES = Duration.ofHours(4);

    private OrderRetryPolicy() {}

    /** Returns the time of the next attempt, if nothing changes. */
    static Instant unchanged(FailedOrder failure, Optional<CertificateMetadata> held) {
        int count = failure.count();
        Duration wait = count <= USUAL.size() ? USUAL.get(Math.max(0, count - 1)) : maxWait(failure.at(), held);
        if (failure.challenge().filter(FailedChallenge::promising).isPresent() && count <= 2 * EAGER_FAILURES) {
            wait = count <= EAGER_FAILURES ? PROMISING.after(count) : Duration.ofHours(1);
        }
        return TimeMinMax.max(failure.at().plus(wait), allowed(failure, AT_ONCE - 1));
    }

    /** Returns the time of the next attempt, if the self-test shows that something has changed. */
    static Instant changed(FailedOrder failure) {
        Duration wait = failure.count() <= 2 * EAGER_FAILURES ? Duration.ZERO : BETWEEN_LATE_CHANGES;
        return TimeMinMax.max(failure.at().plus(wait), allowed(failure, AT_ONCE));
    }

    /** Returns the time from which one more failure leaves at most this many unforgiven. */
    private static Instant allowed(FailedOrder failure, int max) {
        return failure.forgivenAt().minus(FORGIVENESS.multipliedBy(max - 1L));
    }

    /** Returns a day, but less around a certificate's expiry, when a site is about to go down or just has. */
    private static Duration maxWait(Instant failed, Optional<CertificateMetadata> held) {
        return held.map(certificate ->
                        Duration.between(failed, certificate.notAfter()).abs().dividedBy(4))
                .map(part -> TimeMinMax.max(USUAL.getLast(), TimeMinMax.min(part, DAY)))
                .orElse(DAY);
    }

    /** Returns the time by which the CA has forgiven any number of failures up to this one. */
    static Instant allForgiven(Instant last) {
        return last.plus(FORGIVENESS.multipliedBy(AT_ONCE));
    }

    /** Returns the time by which it has forgiven a run of failures of which only the count is known. */
    static Instant likelyForgiven(Instant last, int count) {
        return last.plus(FORGIVENESS.multipliedBy(Math.min(count, AT_ONCE - 1)));
    }
}
