package org.bolabaden.outrider.features.certificates.order;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.certificates.order.acme.FailedChallenge;
import org.bolabaden.outrider.features.certificates.order.acme.Http01SelfTestResult;
import org.bolabaden.outrider.features.certificates.order.acme.OrderException;
import org.bolabaden.outrider.features.certificates.order.acme.TimeMinMax;

/**
 * The last of a run of failed orders.
 *
 * @param count the number of failures in a row
 * @param retryAfter the earliest retry that the CA allows; equal to {@code at} if it gave none
 * @param challenge empty if no challenge failed, or if an earlier release tells of the failure
 * @param forgivenAt when the CA will have forgiven every failure of the run
 */
record FailedOrder(
        NodeName node,
        Instant at,
        int count,
        Instant retryAfter,
        String reason,
        String remedy,
        Optional<FailedChallenge> challenge,
        Instant forgivenAt) {
    static final Comparator<FailedOrder> BY_TIME = Comparator.comparing(FailedOrder::at)
            .thenComparingInt(FailedOrder::count)
            .thenComparing(FailedOrder::node)
            .thenComparing(failure -> failure.challenge().isPresent());

    // Retry-After is capped at a week, the length of Let's Encrypt's longest limits.
    private static final Duration MAX_RETRY_AFTER = Duration.ofDays(7);

    FailedOrder {
        retryAfter = TimeMinMax.min(retryAfter, at.plus(MAX_RETRY_AFTER));
        forgivenAt = challenge.isPresent()
                ? TimeMinMax.min(forgivenAt, OrderRetryPolicy.allForgiven(at))
                : OrderRetryPolicy.likelyForgiven(at, count);
    }

    boolean isByDns() {
        return challenge.filter(FailedChallenge::byDns).isPresent();
    }

    /** Returns what the self-test saw, if it failed too. */
    Optional<Http01SelfTestResult.Digest> test() {
        return challenge.flatMap(FailedChallenge::test);
    }

    static FailedOrder after(Optional<FailedOrder> before, NodeName node, OrderException failure, Instant now) {
        return new FailedOrder(
                node,
                now,
                before.map(FailedOrder::count).orElse(0) + 1,
                now.plus(failure.retryAfter()),
                failure.reason(),
                failure.remedy(),
                failure.challenge(),
                TimeMinMax.max(now, before.map(FailedOrder::forgivenAt).orElse(now))
                        .plus(OrderRetryPolicy.FORGIVENESS));
    }
}
