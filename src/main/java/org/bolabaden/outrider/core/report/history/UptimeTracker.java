package org.bolabaden.outrider.core.report.history;

import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToIntFunction;
import org.bolabaden.outrider.core.report.overview.Overview;
import org.bolabaden.outrider.support.events.Condition;

/** Counts how long services and nodes are up. One thread counts, and writes without a lock; any thread may read. */
final class UptimeTracker {
    static final String SERVICE = "service:";
    static final String NODE = "node:";

    private static final long HOUR = 3_600;
    // A longer gap between samples is not counted: the process stood still, or the clock was set.
    private static final long MAX_GAP = 60;

    private final UptimeFiles files;
    private final Map<String, LastDayUptime> hours = new HashMap<>();
    private volatile Map<String, UptimeFiles.Past> past = Map.of();
    /** The time of the last count, in seconds since 1970; 0 if nothing was read or counted yet. */
    private long counted;

    UptimeTracker(UptimeFiles files) {
        this.files = files;
    }

    /**
     * Returns true if the day has changed since the last count, so that the old day must be written before more is
     * counted.
     */
    boolean isAnotherDay(Instant now) {
        return day(now.getEpochSecond()) != day(counted);
    }

    private static long day(long second) {
        return second / HOUR / LastDayUptime.DAY;
    }

    /**
     * Counts the time since the last call with the conditions in this overview.
     *
     * @param micros how long a service's responses, or else its checks, take; 0 if that is not known
     */
    void count(Overview overview, ToIntFunction<String> micros, Instant now) {
        long second = now.getEpochSecond();
        Map<String, LastDayUptime> kept = counted == 0 ? files.hours() : Map.of();
        if (isAnotherDay(now)) {
            past = files.before(day(second));
        }
        long seconds = second - counted;
        counted = second;
        synchronized (hours) {
            hours.putAll(kept);
            hours.values().removeIf(one -> one.isOver(second / HOUR));
            if (seconds > 0 && seconds <= MAX_GAP) {
                overview.services().forEach((name, is) -> {
                    if (hasBegun(SERVICE + name)
                            || (is != Condition.DOWN && !overview.pending().contains(name))) {
                        add(SERVICE + name, is, (int) seconds, micros.applyAsInt(name));
                    }
                });
                overview.nodes().forEach((name, is) -> add(NODE + name, is, (int) seconds, 0));
            }
        }
    }

    /**
     * A service's uptime begins when it is first served. The wait for its container or its certificate is no outage.
     */
    private boolean hasBegun(String key) {
        return hours.containsKey(key) || past.containsKey(key);
    }

    private void add(String key, Condition condition, int seconds, int micros) {
        if (condition != Condition.UNKNOWN && condition != Condition.PLANNED) {
            hours.computeIfAbsent(key, any -> new LastDayUptime())
                    .add(counted / HOUR, seconds, condition == Condition.DOWN, micros);
        }
    }

    void write() throws IOException {
        if (!hours.isEmpty()) {
            files.write(hours, counted / HOUR);
        }
    }

    Uptime of(String key, Instant now) {
        synchronized (hours) {
            return Objects.requireNonNullElseGet(hours.get(key), LastDayUptime::new)
                    .uptime(now.getEpochSecond() / HOUR, past.getOrDefault(key, UptimeFiles.Past.NONE));
        }
    }
}
