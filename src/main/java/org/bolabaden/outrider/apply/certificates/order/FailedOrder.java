package org.bolabaden.outrider.apply.certificates.order;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import org.bolabaden.outrider.config.registry.NodeName;

/**
 * The last of a run of failed orders.
 *
 * @param count the number of failures in a row
 * @param retryAfter the earliest retry that the authority allows; equal to {@code at} if it gave none
 */
record FailedOrder(NodeName node, Instant at, int count, Instant retryAfter, String reason, String remedy) {
    static final Comparator<FailedOrder> BY_TIME = Comparator.comparing(FailedOrder::at)
            .thenComparing(FailedOrder::count)
            .thenComparing(FailedOrder::node);

    // Retry-After is capped at a week, the length of Let's Encrypt's longest limits.
    private static final Duration LONGEST_RETRY_AFTER = Duration.ofDays(7);

    FailedOrder {
        retryAfter = Times.least(retryAfter, at.plus(LONGEST_RETRY_AFTER));
    }

    static FailedOrder after(Optional<FailedOrder> before, NodeName node, OrderException failure, Instant now) {
        return new FailedOrder(
                node,
                now,
                before.map(FailedOrder::count).orElse(0) + 1,
                now.plus(failure.retryAfter()),
                failure.reason(),
                failure.remedy());
    }
}
