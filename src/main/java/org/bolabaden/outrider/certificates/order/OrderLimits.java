package org.bolabaden.outrider.certificates.order;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bolabaden.outrider.certificates.CertificateFacts;
import org.bolabaden.outrider.certificates.NameSet;

/**
 * How long the whole fleet has to wait with an order, so that it meets no limit of the authority. Pure.
 *
 * <table>
 *   <caption>Let's Encrypt's limits, and what the fleet keeps to</caption>
 *   <tr><td>5 certificates for a set, then one in 34 hours<td>4, which leaves one for a node that was cut off, or for an emergency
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
    // The authority forgives one failed validation in 12 minutes.
    private static final Duration FORCED_BACKOFF = Duration.ofMinutes(15);
    private static final OrderTurn FREE = new OrderTurn(Instant.EPOCH, "");

    private OrderLimits() {}

    static boolean isLetsEncrypt(String authority) {
        return authority.matches("https://[^/]*\\.letsencrypt\\.org(:443)?/.*");
    }

    /**
     * The earliest instant that all limits allow.
     *
     * @param held the certificate that would be renewed
     * @param forced by an operator, who need not wait for what only guards against a fault of ours
     */
    static OrderTurn earliest(NameSet names, OrderReport own, Optional<CertificateFacts> held, boolean forced) {
        SetHistory history = own.historyOf(names);
        boolean strict = isLetsEncrypt(own.authority());
        return Stream.of(
                        history.refusal().map(failure -> backoff(failure, held, forced)),
                        held.filter(any -> !forced).flatMap(one -> spacing(history, one)),
                        Optional.of(perSet(history, held, forced)).filter(any -> strict),
                        newNames(own, set -> domain(set).equals(domain(names)), PER_DOMAIN, "this domain")
                                .filter(any -> strict && held.isEmpty()),
                        newNames(own, set -> true, PER_FLEET, "the fleet").filter(any -> !forced && held.isEmpty()))
                .flatMap(Optional::stream)
                .reduce(FREE, OrderTurn::orLater);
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

    /** A day, but less in the days around the end of a certificate: a site is about to go down, or has just gone down. */
    private static Duration longBackoff(Instant failed, Optional<CertificateFacts> held) {
        return held.map(one -> Duration.between(failed, one.notAfter()).abs().dividedBy(4))
                .map(part -> Times.greatest(BACKOFF.getLast(), Times.least(part, DAY)))
                .orElse(DAY);
    }

    /** One success a day, whatever a clock or a window says; sooner only if the certificate here would not last. */
    private static Optional<OrderTurn> spacing(SetHistory history, CertificateFacts held) {
        return history.lastIssued()
                .map(last -> last.plus(
                        Times.least(DAY, Duration.between(last, held.notAfter()).dividedBy(4))))
                .map(at -> new OrderTurn(at, "a certificate was issued less than a day ago"));
    }

    /** The last certificate that the authority allows is spent by force, or when the one that is held is about to end. */
    private static OrderTurn perSet(SetHistory history, Optional<CertificateFacts> held, boolean forced) {
        Instant sparing = bucket(history.counted(), PER_SET - 1);
        Instant urgent =
                forced ? Instant.EPOCH : held.map(RenewalTime::lastCall).orElse(sparing);
        return new OrderTurn(
                Times.greatest(bucket(history.counted(), PER_SET), Times.least(sparing, urgent)),
                "these names have had as many certificates as the authority allows for now");
    }

    /**
     * The authority's own reckoning: each certificate takes one from a bucket, and one drips into it every 34 hours. What the history has
     * forgotten cannot add up, since no more are taken within the time that it covers than drip in.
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

    // Without the list of public suffixes, all of co.uk is one domain. That errs on the safe side.
    private static String domain(NameSet set) {
        String name = set.names().getFirst();
        return name.substring(name.lastIndexOf('.', name.lastIndexOf('.') - 1) + 1);
    }
}
