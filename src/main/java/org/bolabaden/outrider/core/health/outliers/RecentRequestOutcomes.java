package org.bolabaden.outrider.core.health.outliers;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.Set;
import org.bolabaden.outrider.core.config.values.BackendId;

/** The outcomes of one service's requests in the last two minutes, as the readings of the counters brought them. */
final class RecentRequestOutcomes {
    static final Duration KEPT = Duration.ofMinutes(2);

    private final Deque<Sample> newestFirst = new ArrayDeque<>();

    /** The outcomes from one reading. It has several backends if Traefik has counted them together. */
    private record Sample(Instant at, Set<BackendId> backends, RequestOutcomes outcomes) {}

    void add(Instant now, Set<BackendId> backends, RequestOutcomes outcomes) {
        newestFirst.addFirst(new Sample(now, backends, outcomes));
    }

    /** Drops the recorded request outcomes that have expired, or that involve one of the given backends. */
    void forget(Instant now, Set<BackendId> backends) {
        newestFirst.removeIf(
                sample -> sample.at().plus(KEPT).isBefore(now) || !Collections.disjoint(sample.backends(), backends));
    }

    boolean hasFailures() {
        // Each round asks every site, and a stream would cost more than the search.
        for (Sample sample : newestFirst) {
            if (sample.outcomes().bad() > 0) {
                return true;
            }
        }
        return false;
    }

    boolean isEmpty() {
        return newestFirst.isEmpty();
    }

    /**
     * Sums the outcomes of these backends' most recent requests. It adds whole readings of the proxy's counters, newest
     * first, until they cover {@code requests} requests or none is left.
     */
    RequestOutcomes latest(int requests, Set<BackendId> backends) {
        RequestOutcomes sum = RequestOutcomes.NONE;
        Instant reading = Instant.MAX;
        for (Sample sample : newestFirst) {
            if (sum.requests() >= requests && sample.at().isBefore(reading)) {
                break;
            }
            if (backends.containsAll(sample.backends())) {
                sum = sum.plus(sample.outcomes());
                reading = sample.at();
            }
        }
        return sum;
    }

    /** Sums the outcomes of the others during the time that the backend's {@link #latest} requests cover. */
    RequestOutcomes alongside(int requests, BackendId backend, Set<BackendId> others) {
        long covered = 0;
        Instant first = Instant.MAX;
        for (Sample sample : newestFirst) {
            if (covered < requests && sample.backends().equals(Set.of(backend))) {
                covered += sample.outcomes().requests();
                first = sample.at();
            }
        }
        return since(first.minusNanos(1), others);
    }

    /** Sums the backends' readings after that time. */
    RequestOutcomes since(Instant time, Set<BackendId> backends) {
        return newestFirst.stream()
                .takeWhile(sample -> sample.at().isAfter(time))
                .filter(sample -> backends.containsAll(sample.backends()))
                .map(Sample::outcomes)
                .reduce(RequestOutcomes.NONE, RequestOutcomes::plus);
    }

    /**
     * Returns true if requests have failed in a pool that Traefik counts as a whole, so that the failing backend is not
     * known.
     */
    boolean hasPooledFailures() {
        return newestFirst.stream()
                .anyMatch(sample ->
                        sample.backends().size() > 1 && sample.outcomes().bad() > 0);
    }
}
