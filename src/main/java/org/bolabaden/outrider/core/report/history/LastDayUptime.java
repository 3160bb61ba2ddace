package org.bolabaden.outrider.core.report.history;

import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** The uptime of one service or node in the last 24 hours. Hours are counted from 1970. Pure; not thread-safe. */
final class LastDayUptime {
    static final int DAY = 24;

    private final int[] seen = new int[DAY];
    private final int[] down = new int[DAY];
    private final float[] micros = new float[DAY];
    private long newest;

    /**
     * Adds some seconds of being up or down to that hour.
     *
     * @param took the latency in microseconds; 0 if it is not known
     */
    void add(long hour, int seconds, boolean isDown, int took) {
        // The hours between the last one and this one are cleared, also when the clock was set back.
        for (long next = Math.min(newest, hour) + 1, end = Math.min(Math.max(newest, hour), next + DAY);
                next <= end;
                next++) {
            set(next, 0, 0, 0);
        }
        newest = hour;
        int at = Math.floorMod(hour, DAY);
        seen[at] += seconds;
        if (isDown) {
            down[at] += seconds;
        } else if (took > 0) {
            micros[at] = micros[at] == 0 ? took : micros[at] + (took - micros[at]) * seconds / (seen[at] - down[at]);
        }
    }

    private void set(long hour, int seconds, int failed, int took) {
        int at = Math.floorMod(hour, DAY);
        seen[at] = Math.max(0, seconds);
        down[at] = Math.clamp(failed, 0, seen[at]);
        micros[at] = took;
    }

    private boolean has(long hour) {
        return hour <= newest && hour > newest - DAY;
    }

    private UptimeTally at(long hour) {
        return has(hour)
                ? new UptimeTally(seen[Math.floorMod(hour, DAY)], down[Math.floorMod(hour, DAY)])
                : UptimeTally.NONE;
    }

    private int took(long hour) {
        return has(hour) ? Math.round(micros[Math.floorMod(hour, DAY)]) : 0;
    }

    private static LongStream dayUntil(long hour) {
        return LongStream.rangeClosed(hour - DAY + 1, hour);
    }

    /** Sums the uptime from midnight UTC until that hour. */
    UptimeTally today(long hour) {
        return LongStream.rangeClosed(hour - Math.floorMod(hour, DAY), hour)
                .mapToObj(this::at)
                .reduce(UptimeTally.NONE, UptimeTally::plus);
    }

    boolean isOver(long hour) {
        return newest <= hour - DAY;
    }

    /** Returns the uptime of the day, month and year, from these hours and the totals of the days before today. */
    Uptime uptime(long hour, UptimeFiles.Past past) {
        StringBuilder letters = new StringBuilder();
        dayUntil(hour).forEach(each -> letters.append(at(each).letter()));
        UptimeTally today = today(hour);
        return new Uptime(
                dayUntil(hour)
                        .mapToObj(this::at)
                        .reduce(UptimeTally.NONE, UptimeTally::plus)
                        .percent(),
                past.month().plus(today).percent(),
                past.year().plus(today).percent(),
                letters.toString(),
                dayUntil(hour)
                        .mapToObj(each -> took(each) > 0 ? took(each) : -1)
                        .toList());
    }

    /** Returns the hours as numbers separated by spaces, the form in which they are stored. */
    String written() {
        return newest
                + dayUntil(newest)
                        .mapToObj(hour -> " " + at(hour).seen() + " " + at(hour).down() + " " + took(hour))
                        .collect(Collectors.joining());
    }

    /** Restores the hours from the numbers of {@link #written}; empty if their count is wrong. */
    static Optional<LastDayUptime> of(int[] numbers) {
        if (numbers.length != 1 + 3 * DAY) {
            return Optional.empty();
        }
        LastDayUptime hours = new LastDayUptime();
        hours.newest = numbers[0];
        for (int i = 0; i < DAY; i++) {
            hours.set(hours.newest + 1 + i, numbers[1 + 3 * i], numbers[2 + 3 * i], numbers[3 + 3 * i]);
        }
        return Optional.of(hours);
    }
}
