package org.bolabaden.outrider.support.events;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Limits the rate of events, so that one flapping backend does not bury everything else.
 *
 * <p>Each combination of event name, service and backend has a bucket: ten events at once, and one more every ten
 * seconds. Events that find the bucket empty are counted, and the count is reported 45 seconds after the first of them.
 * Errors, and events that name neither a service nor a backend, matter more: a hundred of those pass at once.
 *
 * <p>The caller supplies the time, which may step back. The class is not thread-safe.
 */
final class EventRateLimit {
    static final int AT_ONCE = 10;
    static final int MANY_AT_ONCE = 100;
    static final Duration REFILL = Duration.ofSeconds(10);
    // The delay before suppressed events are summarised. It keeps the summary within a minute, even if the writer is
    // busy.
    static final Duration SUMMARY_DELAY = Duration.ofSeconds(45);

    private final Map<Key, Bucket> buckets = new HashMap<>();

    private record Key(String name, Optional<String> service, Optional<String> backend, boolean weighty) {
        static Key of(Event event) {
            boolean singular = event.service().isEmpty() && event.backend().isEmpty();
            return new Key(
                    event.name(), event.service(), event.backend(), singular || event.level() == Event.Level.ERROR);
        }

        /** Returns how long the rate limit's token bucket takes to refill from empty. */
        Duration whole() {
            return REFILL.multipliedBy(weighty ? MANY_AT_ONCE : AT_ONCE);
        }
    }

    /**
     * A token bucket of the event rate limit that is not full, because recent events have drawn on it.
     *
     * @param fullAt when it will be full again
     * @param suppressed the suppressed events that have not been reported yet
     */
    private record Bucket(Instant fullAt, Optional<Suppressed> suppressed) {
        /**
         * Returns the rate limit's bucket with its remaining refill time capped at {@code whole}, so that setting the
         * clock back does not suppress events for longer.
         */
        Bucket at(Instant now, Duration whole) {
            Instant latest = now.plus(whole);
            return fullAt.isAfter(latest) ? new Bucket(latest, suppressed) : this;
        }

        boolean empty(Instant now, Duration whole) {
            return fullAt.isAfter(now.plus(whole).minus(REFILL));
        }

        Bucket less(Instant now) {
            return new Bucket((fullAt.isAfter(now) ? fullAt : now).plus(REFILL), suppressed);
        }

        Bucket with(Suppressed other) {
            return new Bucket(fullAt, Optional.of(other));
        }

        Bucket summarised() {
            return new Bucket(fullAt, Optional.empty());
        }

        boolean forgettable(Instant now) {
            return suppressed.isEmpty() && !fullAt.isAfter(now);
        }
    }

    /**
     * The events with one name, service and backend that the rate limit has suppressed.
     *
     * @param count how many there were
     * @param since when the first was suppressed
     * @param last the most recent one
     */
    private record Suppressed(int count, Instant since, Event last) {
        boolean due(Instant now) {
            return now.isBefore(since) || !now.isBefore(since.plus(SUMMARY_DELAY));
        }

        Event summary() {
            return last.followedBy(Event.Level.WARN, "events_suppressed")
                    .reason("suppressed " + count + " " + last.name() + " event(s) over the rate limit; the last one"
                            + last.reason().map(reason -> ": " + reason).orElse(" had no reason"));
        }
    }

    /** Returns whether the event may be logged. If not, it is counted as suppressed. */
    boolean admits(Event event, Instant now) {
        Key key = Key.of(event);
        Bucket bucket =
                buckets.getOrDefault(key, new Bucket(now, Optional.empty())).at(now, key.whole());
        boolean admitted = !bucket.empty(now, key.whole());
        buckets.put(key, admitted ? bucket.less(now) : bucket.with(counted(bucket.suppressed(), event, now)));
        return admitted;
    }

    private static Suppressed counted(Optional<Suppressed> before, Event event, Instant now) {
        return before.map(suppressed -> new Suppressed(suppressed.count() + 1, suppressed.since(), event))
                .orElseGet(() -> new Suppressed(1, now, event));
    }

    /** Returns the summaries of suppressed events that are due now. Each is returned once. */
    List<Event> due(Instant now) {
        List<Event> due = new ArrayList<>();
        buckets.replaceAll((key, bucket) -> {
            Optional<Suppressed> suppressed = bucket.suppressed().filter(one -> one.due(now));
            suppressed.ifPresent(one -> due.add(one.summary()));
            return suppressed.isPresent() ? bucket.summarised() : bucket;
        });
        buckets.values().removeIf(bucket -> bucket.forgettable(now));
        return due;
    }

    /** Returns the summaries of all suppressed events that have not been reported, whether due or not. */
    List<Event> rest() {
        List<Event> rest = buckets.values().stream()
                .flatMap(bucket -> bucket.suppressed().stream())
                .map(Suppressed::summary)
                .toList();
        buckets.clear();
        return rest;
    }

    /** Returns true if a summary will become due. */
    boolean hasSuppressed() {
        return buckets.values().stream().anyMatch(bucket -> bucket.suppressed().isPresent());
    }

    /** Returns how many token buckets the rate limit holds in memory. */
    int size() {
        return buckets.size();
    }
}
