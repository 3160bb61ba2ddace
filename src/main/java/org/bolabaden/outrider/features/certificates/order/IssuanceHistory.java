package org.bolabaden.outrider.features.certificates.order;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What the CA has done for one set of names, as far as a node has heard. Merging is a union, so all nodes reach
 * the same history in whatever order they hear each other.
 *
 * @param lastIssued when the last certificate was issued, or may have been
 * @param counted the issue times that count against the CA's limits, in ascending order
 * @param first when a certificate was issued that was not a renewal
 * @param refusal the last failure that the CA may have counted, unless a certificate was issued later
 */
record IssuanceHistory(
        Optional<Instant> lastIssued, List<Instant> counted, Optional<Instant> first, Optional<FailedOrder> refusal) {
    static final Duration KEPT = Duration.ofDays(14);
    static final IssuanceHistory EMPTY =
            new IssuanceHistory(Optional.empty(), List.of(), Optional.empty(), Optional.empty());

    private static final int MAX = 20;

    IssuanceHistory {
        counted = counted.stream()
                .distinct()
                .sorted(Comparator.reverseOrder())
                .limit(MAX)
                .sorted()
                .toList();
        refusal = refusal.filter(
                failure -> lastIssued.filter(failure.at()::isBefore).isEmpty());
    }

    IssuanceHistory merge(IssuanceHistory other) {
        return equals(other)
                ? this
                : new IssuanceHistory(
                        later(lastIssued, other.lastIssued),
                        Stream.concat(counted.stream(), other.counted.stream()).toList(),
                        later(first, other.first),
                        Stream.concat(refusal.stream(), other.refusal.stream()).max(FailedOrder.BY_TIME));
    }

    private static Optional<Instant> later(Optional<Instant> one, Optional<Instant> other) {
        return Stream.concat(one.stream(), other.stream()).max(Comparator.naturalOrder());
    }

    /** Returns only the part of the history that lies between the two instants. */
    IssuanceHistory between(Instant from, Instant to) {
        Predicate<Instant> within = at -> !at.isBefore(from) && !at.isAfter(to);
        return new IssuanceHistory(
                lastIssued.filter(within),
                counted.stream().filter(within).toList(),
                first.filter(within),
                refusal.filter(failure -> within.test(failure.at())));
    }
}
