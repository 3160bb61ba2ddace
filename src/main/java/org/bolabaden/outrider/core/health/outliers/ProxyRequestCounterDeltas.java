package org.bolabaden.outrider.core.health.outliers;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.support.observe.ResponseCounts;

/**
 * Turns the readings of one proxy's counters into what has happened since the reading before. Time is an argument.
 *
 * <p>HAProxy does not count a hanging request before its own timeout, a minute later. So the requests that have waited
 * through all readings of the last two seconds count as unanswered, until their responses come. A queue that moves is
 * no such wait, so the responses of those seconds are taken off.
 *
 * @param <K> what the proxy counts by
 */
final class ProxyRequestCounterDeltas<K> {
    private static final Duration MAX_WAIT = Duration.ofSeconds(2);

    private Map<K, Counter> counters = Map.of();
    private Optional<Map<K, ResponseCounts>> lastReading = Optional.empty();

    private record Waiting(Instant at, long requests, long answered) {}

    /** Returns the growth of each counter that has any. The first reading only sets the baseline. */
    Map<K, RequestOutcomes> next(Optional<Map<K, ResponseCounts>> reading, Instant now) {
        if (reading.equals(lastReading) && counters.values().stream().allMatch(Counter::isIdle)) {
            return Map.of();
        }
        Map<K, Counter> kept = new HashMap<>();
        Map<K, RequestOutcomes> grown = new HashMap<>();
        reading.orElse(Map.of()).forEach((key, counts) -> {
            Counter counter = counters.get(key);
            if (counter == null || counter.beganAnew(counts)) {
                counter = new Counter(lastReading.isPresent() ? ResponseCounts.NONE : counts, now);
            }
            kept.put(key, counter);
            RequestOutcomes growth = counter.next(counts, now);
            if (!growth.equals(RequestOutcomes.NONE)) {
                grown.put(key, growth);
            }
        });
        counters = kept;
        lastReading = reading.map(Map::copyOf);
        return Collections.unmodifiableMap(grown);
    }

    private static final class Counter {
        private final List<Waiting> waiting = new ArrayList<>();
        private ResponseCounts last;
        private long overdue;

        Counter(ResponseCounts from, Instant now) {
            last = from;
            overdue = from.waiting();
            waiting.add(new Waiting(now, overdue, from.answered()));
        }

        boolean beganAnew(ResponseCounts counts) {
            return counts.answered() < last.answered()
                    || counts.failed() < last.failed()
                    || counts.abandoned() < last.abandoned();
        }

        boolean isIdle() {
            return last.waiting() == 0 && overdue == 0;
        }

        RequestOutcomes next(ResponseCounts counts, Instant now) {
            if (isIdle() && counts.equals(last)) {
                return RequestOutcomes.NONE;
            }
            waiting.add(new Waiting(now, counts.waiting(), counts.answered()));
            while (waiting.size() > 1 && !waiting.get(1).at().plus(MAX_WAIT).isAfter(now)) {
                waiting.removeFirst();
            }
            long min = waiting.stream().mapToLong(Waiting::requests).min().orElseThrow();
            long overdueNow = Math.max(
                    Math.min(overdue, min),
                    min - (counts.answered() - waiting.getFirst().answered()));
            RequestOutcomes growth = new RequestOutcomes(
                    counts.answered() - last.answered(),
                    counts.failed() - last.failed(),
                    Math.max(0, counts.excused() - last.excused()),
                    counts.abandoned() - last.abandoned() + overdueNow - overdue,
                    counts.times().since(last.times()));
            last = counts;
            overdue = overdueNow;
            return growth;
        }
    }
}
