package org.bolabaden.outrider.support.observe;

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
    static final Duration TOLD_AFTER = Duration.ofSeconds(45);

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
     * @param untold the suppressed events that have not been reported yet
     */
    private record Bucket(Instant fullAt, Optional<Untold> untold) {
        /**
         * Returns the rate limit's bucket with its remaining refill time capped at {@code whole}, so that setting the
         * clock back does not suppress events for longer.
         */
        Bucket at(Instant now, Duration whole) {
            Instant latest = now.plus(whole);
            return fullAt.isAfter(latest) ? new Bucket(latest, untold) : this;
        }

        boolean empty(Instant now, Duration whole) {
            return fullAt.isAfter(now.plus(whole).minus(REFILL));
        }

        Bucket less(Instant now) {
            return new Bucket((fullAt.isAfter(now) ? fullAt : now).plus(REFILL), untold);
        }

        Bucket with(Untold other) {
            return new Bucket(fullAt, Optional.of(other));
        }

        Bucket told() {
            return new Bucket(fullAt, Optional.empty());
        }

        boolean forgettable(Instant now) {
            return untold.isEmpty() && !fullAt.isAfter(now);
        }
    }

    /**
     * The events with one name, service and backend that the rate limit has suppressed.
     *
     * @param count how many there were
     * @param since when the first was suppressed
     * @param last the most recent one
     */
    private record Untold(int count, Instant since, Event last) {
        boolean due(Instant now) {
            return now.isBefore(since) || !now.isBefore(since.plus(TOLD_AFTER));
        }

        Event told() {
            Event summary = Event.warn("events_suppressed")
                    .reason("suppressed " + count + " " + last.name() + " event(s) over the rate limit; the last one"
                            + last.reason().map(reason -> ": " + reason).orElse(" had no reason"));
            return new Event(
                    summary.level(),
                    summary.name(),
                    last.service(),
                    last.backend(),
                    last.from(),
                    last.to(),
                    summary.reason(),
                    Optional.empty());
        }
    }

    /** Returns whether the event may be logged. If not, it is counted as suppressed. */
    boolean admits(Event event, Instant now) {
        Key key = Key.of(event);
        Bucket bucket =
                buckets.getOrDefault(key, new Bucket(now, Optional.empty())).at(now, key.whole());
        boolean admitted = !bucket.empty(now, key.whole());
        buckets.put(key, admitted ? bucket.less(now) : bucket.with(counted(bucket.untold(), event, now)));
        return admitted;
    }

    private static Untold counted(Optional<Untold> before, Event event, Instant now) {
        return before.map(untold -> new Untold(untold.count() + 1, untold.since(), event))
                .orElseGet(() -> new Untold(1, now, event));
    }

    /** Returns the summaries of suppressed events that are due now. Each is returned once. */
    List<Event> due(Instant now) {
        List<Event> due = new ArrayList<>();
        buckets.replaceAll((key, bucket) -> {
            Optional<Untold> untold = bucket.untold().filter(one -> one.due(now));
            untold.ifPresent(one -> due.add(one.told()));
            return untold.isPresent() ? bucket.told() : bucket;
        });
        buckets.values().removeIf(bucket -> bucket.forgettable(now));
        return due;
    }

    /** Returns the summaries of all suppressed events that have not been reported, whether due or not. */
    List<Event> rest() {
        List<Event> rest = buckets.values().stream()
                .flatMap(bucket -> bucket.untold().stream())
                .map(Untold::told)
                .toList();
        buckets.clear();
        return rest;
    }

    /** Returns true if a summary will become due. */
    boolean hasUntold() {
        return buckets.values().stream().anyMatch(bucket -> bucket.untold().isPresent());
    }

    /** Returns how many token buckets the rate limit holds in memory. */
    int size() {
        return buckets.size();
    }
}
