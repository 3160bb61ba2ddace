package org.bolabaden.outrider.apply.certificates.order;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.bolabaden.outrider.fleet.certificates.CertificateFacts;
import org.bolabaden.outrider.fleet.certificates.NameSet;

/**
 * How long the whole fleet has to wait with an order, so that it hits no rate limit of the authority.
 *
 * <table>
 *   <caption>Let's Encrypt's limits, and the fleet's own stricter ones</caption>
 *   <tr><td>5 certificates for a set, then one in 34 hours<td>4, which leaves one for a node that was cut off, or for
 *   an emergency
 *   <tr><td>50 new certificates a week for a domain<td>40; and 100 for all domains, at any authority
 *   <tr><td>5 failed validations an hour for a name<td>1, 10, 100 minutes between attempts, then a day
 * </table>
 */
final class OrderLimits {
    private static final Duration REFILL = Duration.ofHours(34);
    private static final int PER_SET = 5;
    private static final int PER_DOMAIN = 40;
    private static final int PER_FLEET = 100;
    private static final Duration WEEK = Duration.ofDays(7);
    private static final Duration DAY = Duration.ofDays(1);
    private static final List<Duration> BACKOFF =
            List.of(Duration.ofMinutes(1), Duration.ofMinutes(10), Duration.ofMinutes(100));
    // The pause between forced orders after repeated failures. The authority forgives one failed validation every 12
    // minutes.
    private static final Duration FORCED_BACKOFF = Duration.ofMinutes(15);
    private static final OrderTurn FREE = new OrderTurn(Instant.EPOCH, "");

    private OrderLimits() {}

    static boolean isLetsEncrypt(String authority) {
        return authority.matches("https://[^/]*\\.letsencrypt\\.org(:443)?/.*");
    }

    /**
     * Returns the earliest time for an order that all limits allow.
     *
     * @param held the certificate that would be renewed
     * @param forced whether an operator forced the order, which skips the limits that only guard against a bug in
     *     Outrider
     */
    static OrderTurn earliest(NameSet names, OrderReport own, Optional<CertificateFacts> held, boolean forced) {
        SetHistory history = own.historyOf(names);
        boolean strict = isLetsEncrypt(own.authority());
        List<OrderTurn> limits = new ArrayList<>();
        history.refusal().map(failure -> backoff(failure, held, forced)).ifPresent(limits::add);
        if (!forced) {
            held.flatMap(one -> spacing(history, one)).ifPresent(limits::add);
        }
        if (strict) {
            limits.add(perSet(history, held, forced));
        }
        if (strict && held.isEmpty()) {
            newNames(own, set -> domain(set).equals(domain(names)), PER_DOMAIN, "this domain")
                    .ifPresent(limits::add);
        }
        if (!forced && held.isEmpty()) {
            newNames(own, set -> true, PER_FLEET, "the fleet").ifPresent(limits::add);
        }
        return limits.stream().reduce(FREE, OrderTurn::orLater);
    }

    private static OrderTurn backoff(FailedOrder failure, Optional<CertificateFacts> held, boolean forced) {
        Duration wait;
        if (failure.count() <= BACKOFF.size()) {
            wait = forced ? Duration.ZERO : BACKOFF.get(Math.max(0, failure.count() - 1));
        } else {
            wait = forced ? FORCED_BACKOFF : longBackoff(failure.at(), held);
        }
        return new OrderTurn(failure.at().plus(wait), "the fleet waits after a failure")
                .orLater(new OrderTurn(failure.retryAfter(), "the authority has asked the fleet to wait"));
    }

    /**
     * Returns the backoff after many failures: a day, but less around a certificate's expiry, when a site is about to
     * go down or just has.
     */
    private static Duration longBackoff(Instant failed, Optional<CertificateFacts> held) {
        return held.map(one -> Duration.between(failed, one.notAfter()).abs().dividedBy(4))
                .map(part -> Times.greatest(BACKOFF.getLast(), Times.least(part, DAY)))
                .orElse(DAY);
    }

    /**
     * Returns the earliest time for another certificate with the same names, whatever a clock or a renewal window says:
     * a day after the last was issued, or a quarter of the way from then to the held one's expiry if that is sooner.
     */
    private static Optional<OrderTurn> spacing(SetHistory history, CertificateFacts held) {
        return history.lastIssued()
                .map(last -> last.plus(
                        Times.least(DAY, Duration.between(last, held.notAfter()).dividedBy(4))))
                .map(at -> new OrderTurn(at, "a certificate was issued less than a day ago"));
    }

    /**
     * Keeps the last certificate that the authority allows in reserve, for a forced order or a certificate that is
     * about to expire.
     */
    private static OrderTurn perSet(SetHistory history, Optional<CertificateFacts> held, boolean forced) {
        Instant sparing = bucket(history.counted(), PER_SET - 1);
        Instant urgent =
                forced ? Instant.EPOCH : held.map(RenewalTime::lastCall).orElse(sparing);
        return new OrderTurn(
                Times.greatest(bucket(history.counted(), PER_SET), Times.least(sparing, urgent)),
                "these names have had as many certificates as the authority allows for now");
    }

    /**
     * Follows the authority's token bucket: each certificate takes a token, and one is added every 34 hours. Orders
     * older than the history cannot accumulate, because no more are allowed within the history's span than the bucket
     * gains.
     */
    private static Instant bucket(List<Instant> counted, int capacity) {
        Instant full = Instant.EPOCH;
        for (Instant issued : counted) {
            full = Times.greatest(full, issued).plus(REFILL);
        }
        int oldest = counted.size() - (int) SetHistory.KEPT.dividedBy(REFILL);
        return Times.greatest(
                full.minus(REFILL.multipliedBy(capacity - 1L)),
                oldest < 0 ? Instant.EPOCH : counted.get(oldest).plus(SetHistory.KEPT));
    }

    private static Optional<OrderTurn> newNames(OrderReport own, Predicate<NameSet> counted, int most, String whose) {
        return own.history().entrySet().stream()
                .filter(entry -> entry.getValue().first().isPresent() && counted.test(entry.getKey()))
                .flatMap(entry -> entry.getValue().first().stream())
                .sorted(Comparator.reverseOrder())
                .skip(most - 1L)
                .findFirst()
                .map(oldest -> new OrderTurn(
                        oldest.plus(WEEK),
                        whose + " has had " + most + " new certificates in a week; a wildcard by dns: needs only one"));
    }

    // Returns the last two labels. Without the public suffix list, all of co.uk counts as one domain, which errs on the
    // safe side.
    private static String domain(NameSet set) {
        String name = set.names().getFirst();
        return name.substring(name.lastIndexOf('.', name.lastIndexOf('.') - 1) + 1);
    }
}
