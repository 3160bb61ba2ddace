package org.bolabaden.outrider.support.events;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The present faults of one source. The source says each time all that is wrong, and the difference gives the events
 * and the overview's causes. So a fault ends when it is no longer found, for whatever reason. Thread-safe.
 */
public final class Faults {

    private final EventSink events;
    private final InstantSource clock;
    private Map<FaultKey, Found> found = new LinkedHashMap<>();
    private volatile List<Fault> present = List.of();

    /** @param logged the last event of its beginning; empty while it does not count yet */
    private record Found(Fault fault, Instant since, int times, Optional<Event> logged) {

        Fault dated() {
            return fault.cause().map(cause -> fault.shownAs(cause.began(since))).orElse(fault);
        }

        Found again(Fault latest, Instant now) {
            boolean counts = logged.isPresent()
                    || (times + 1 >= latest.times()
                            && Duration.between(since, now).abs().compareTo(latest.grace()) >= 0);
            return new Found(
                    latest,
                    since,
                    Math.min(times + 1, latest.times()),
                    logged.filter(last -> !isNews(last, latest.event()))
                            .or(() -> Optional.of(latest.event()).filter(_ -> counts)));
        }
    }

    public Faults(EventSink events) {
        this(events, InstantSource.system());
    }

    public Faults(EventSink events, InstantSource clock) {
        this.events = events;
        this.clock = clock;
    }

    /** Returns faults that the log does not get, and whose source gives their {@link #causes} to the overview. */
    public static Faults unlogged() {
        return new Faults(_ -> {});
    }

    public void set(Fault fault) {
        set(List.of(fault));
    }

    public void set(Optional<Fault> fault) {
        set(fault.stream().toList());
    }

    public void clear() {
        set(List.of());
    }

    public void set(Collection<Fault> faults) {
        set(faults, clock.instant());
    }

    /** Takes all faults that the source has now. Of those with one key, the first counts. */
    public synchronized void set(Collection<Fault> faults, Instant now) {
        if (faults.isEmpty() && found.isEmpty()) {
            return;
        }
        Map<FaultKey, Found> before = found;
        found = new LinkedHashMap<>();
        for (Fault fault : faults) {
            found.computeIfAbsent(
                    FaultKey.of(fault.event()),
                    key -> before.getOrDefault(key, new Found(fault, now, 0, Optional.empty()))
                            .again(fault, now));
        }
        // Who reads the status after an event finds the fault there.
        publish();
        before.forEach((key, last) -> last.logged
                .filter(_ -> !found.containsKey(key))
                .flatMap(FaultKind::end)
                .ifPresent(end ->
                        events.emit(end.took(Duration.between(last.since, now).abs()))));
        found.forEach((key, one) -> one.logged
                .filter(event ->
                        !before.containsKey(key) || !before.get(key).logged.equals(one.logged))
                .ifPresent(events::emit));
    }

    private static boolean isNews(Event last, Event next) {
        return !last.name().equals(next.name())
                || next.level().compareTo(last.level()) > 0
                || (!last.equals(next)
                        && FaultKind.of(next).filter(FaultKind::tellsEachReason).isPresent());
    }

    /** Returns the faults that count. Never blocks. */
    public List<Fault> present() {
        return present;
    }

    public List<Cause> causes() {
        return present.stream().flatMap(fault -> fault.cause().stream()).toList();
    }

    /** Returns true if nothing is wrong, not even a fault that does not count yet. */
    public synchronized boolean isEmpty() {
        return found.isEmpty();
    }

    /** Returns true if a fault was found that does not count yet. */
    public synchronized boolean isWaiting() {
        return found.size() > present.size();
    }

    /** Logs that event, which takes the place of the usual end if its fault is present. */
    public synchronized void endBy(Event event) {
        found.remove(FaultKey.of(event));
        publish();
        events.emit(event);
    }

    private void publish() {
        present = found.values().stream()
                .filter(one -> one.logged.isPresent())
                .map(Found::dated)
                .toList();
        events.hold(this, present);
    }
}
