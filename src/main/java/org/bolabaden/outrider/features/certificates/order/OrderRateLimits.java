package org.bolabaden.outrider.features.certificates.order;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.bolabaden.outrider.features.certificates.order.acme.TimeMinMax;
import org.bolabaden.outrider.features.certificates.order.required.RequiredCertificate;
import org.bolabaden.outrider.features.fleet.certificates.CertificateMetadata;
import org.bolabaden.outrider.features.fleet.certificates.CertificateNames;

/**
 * How long the whole fleet has to wait with an order, so that it hits no rate limit of the CA.
 *
 * <table>
 *   <caption>Let's Encrypt's limits, and the fleet's own stricter ones</caption>
 *   <tr><td>5 certificates for a set, then one in 34 hours<td>4, which leaves one for a node that was cut off, or for
 *   an emergency
 *   <tr><td>50 new certificates a week for a domain<td>40; and 100 for all domains, at any CA; five more for wildcards
 *   <tr><td>5 failed validations an hour for a name<td>as {@link OrderRetryPolicy} says
 * </table>
 */
final class OrderRateLimits {
    private static final Duration REFILL = Duration.ofHours(34);
    private static final int PER_SET = 5;
    private static final int PER_DOMAIN = 40;
    private static final int PER_FLEET = 100;
    private static final int MORE_FOR_WILDCARDS = 5;
    private static final Duration WEEK = Duration.ofDays(7);
    private static final Duration DAY = Duration.ofDays(1);
    private static final EarliestOrderTime FREE = new EarliestOrderTime(Instant.EPOCH, "");

    /** Why an order is to be made. */
    enum Occasion {
        DUE,
        /** It is due, and the self-test sees something else than at the last refusal. */
        CHANGED,
        /**
         * An operator has asked for it, which skips the waits after failures, and the limits that only guard against a
         * bug.
         */
        FORCED
    }

    private OrderRateLimits() {}

    static boolean isLetsEncrypt(String ca) {
        return ca.matches("https://[^/]*\\.letsencrypt\\.org(:443)?/.*");
    }

    /**
     * Returns the earliest time for an order that all limits allow.
     *
     * @param held the certificate that would be renewed
     */
    static EarliestOrderTime earliest(
            CertificateNames names,
            NodeCertificateOrderStatus own,
            Optional<CertificateMetadata> held,
            Occasion occasion) {
        boolean forced = occasion == Occasion.FORCED;
        // A wildcard may go beyond the rate limits for new certificates, because it is what ends the waiting of the
        // other
        // names.
        int beyond = RequiredCertificate.hasWildcard(names) ? MORE_FOR_WILDCARDS : 0;
        IssuanceHistory history = own.historyOf(names);
        boolean strict = isLetsEncrypt(own.ca());
        List<EarliestOrderTime> limits = new ArrayList<>();
        history.refusal().map(failure -> backoff(failure, held, occasion)).ifPresent(limits::add);
        if (!forced) {
            held.flatMap(certificate -> spacing(history, certificate)).ifPresent(limits::add);
        }
        if (strict) {
            limits.add(perSet(history, held, forced));
        }
        if (strict && held.isEmpty()) {
            newNames(
                            own,
                            set -> domain(set).equals(domain(names)),
                            PER_DOMAIN + beyond,
                            "this domain",
                            "a wildcard certificate, which needs 'dns:' in watcher.yaml, would cover all subdomains")
                    .ifPresent(limits::add);
        }
        if (!forced && held.isEmpty()) {
            newNames(
                            own,
                            set -> true,
                            PER_FLEET + beyond,
                            "the fleet",
                            "'outrider certificates --renew NAME' requests a certificate despite this limit")
                    .ifPresent(limits::add);
        }
        return limits.stream().reduce(FREE, EarliestOrderTime::orLater);
    }

    private static EarliestOrderTime backoff(
            FailedOrder failure, Optional<CertificateMetadata> held, Occasion occasion) {
        Instant at = switch (occasion) {
            case DUE -> OrderRetryPolicy.unchanged(failure, held);
            case CHANGED ->
                TimeMinMax.min(OrderRetryPolicy.changed(failure), OrderRetryPolicy.unchanged(failure, held));
            case FORCED -> failure.at();
        };
        return new EarliestOrderTime(
                        at,
                        "the fleet is backing off after a failed request; 'outrider certificates --renew NAME'"
                                + " asks the CA at once")
                .orLater(new EarliestOrderTime(failure.retryAfter(), "the CA has asked the fleet to wait"));
    }

    /**
     * Returns the earliest time for another certificate with the same names, whatever a clock or a renewal window says:
     * a day after the last was issued, or a quarter of the way from then to the held one's expiry if that is sooner.
     */
    private static Optional<EarliestOrderTime> spacing(IssuanceHistory history, CertificateMetadata held) {
        return history.lastIssued()
                .map(last -> last.plus(TimeMinMax.min(
                        DAY, Duration.between(last, held.notAfter()).dividedBy(4))))
                .map(at -> new EarliestOrderTime(
                        at,
                        "renewal is postponed,"
                                + " because a certificate for these names was issued less than a day ago"));
    }

    /**
     * Keeps the last certificate that the CA allows in reserve, for a forced order or a certificate that is
     * about to expire.
     */
    private static EarliestOrderTime perSet(
            IssuanceHistory history, Optional<CertificateMetadata> held, boolean forced) {
        Instant sparing = bucket(history.counted(), PER_SET - 1);
        Instant urgent =
                forced ? Instant.EPOCH : held.map(RenewalTime::lastCall).orElse(sparing);
        return new EarliestOrderTime(
                TimeMinMax.max(bucket(history.counted(), PER_SET), TimeMinMax.min(sparing, urgent)),
                "waiting, to stay within the CA's rate limit for certificates with these names");
    }

    /**
     * Follows the CA's token bucket: each certificate takes a token, and one is added every 34 hours. Orders
     * older than the history cannot accumulate, because no more are allowed within the history's span than the bucket
     * gains.
     */
    private static Instant bucket(List<Instant> counted, int capacity) {
        Instant full = Instant.EPOCH;
        for (Instant issued : counted) {
            full = TimeMinMax.max(full, issued).plus(REFILL);
        }
        int oldest = counted.size() - (int) IssuanceHistory.KEPT.dividedBy(REFILL);
        return TimeMinMax.max(
                full.minus(REFILL.multipliedBy(capacity - 1L)),
                oldest < 0 ? Instant.EPOCH : counted.get(oldest).plus(IssuanceHistory.KEPT));
    }

    private static Optional<EarliestOrderTime> newNames(
            NodeCertificateOrderStatus own, Predicate<CertificateNames> counted, int max, String whose, String remedy) {
        return own.history().entrySet().stream()
                .filter(entry -> entry.getValue().first().isPresent() && counted.test(entry.getKey()))
                .flatMap(entry -> entry.getValue().first().stream())
                .sorted(Comparator.reverseOrder())
                .skip(max - 1L)
                .findFirst()
                .map(oldest -> new EarliestOrderTime(
                        oldest.plus(WEEK), whose + " has had " + max + " new certificates in a week; " + remedy));
    }

    // Returns the last two labels. Without the public suffix list, all of co.uk counts as one domain, which errs on the
    // safe side.
    private static String domain(CertificateNames set) {
        String name = set.names().getFirst();
        return name.substring(name.lastIndexOf('.', name.lastIndexOf('.') - 1) + 1);
    }
}
