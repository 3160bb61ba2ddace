package org.bolabaden.outrider.core.config.values;

import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A maintenance window, in which faults are expected: events are muted, and the backends can be drained too.
 *
 * @param timing when the window is open
 * @param mode what the window does
 * @param reason the window's purpose, in the user's words
 */
public record MaintenanceWindow(Timing timing, Mode mode, Optional<String> reason) {
    /** What a maintenance window does while it is open. */
    public enum Mode {
        /** Mutes events; backends are judged and serve as always. */
        MUTE,
        /** Mutes events, and gives the backends no new sessions while another backend can serve. */
        DRAIN;

        /** Returns the mode's name as services.yaml spells it. */
        public String key() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * One occurrence of a maintenance window.
     *
     * @param from its first instant
     * @param until the first instant after it
     */
    public record Span(Instant from, Instant until) {
        public Span {
            if (!until.isAfter(from)) {
                throw new IllegalArgumentException("'until' is not after 'from': " + from + " to " + until);
            }
        }

        private boolean contains(Instant now) {
            return !now.isBefore(from) && now.isBefore(until);
        }
    }

    /** When a maintenance window is open. */
    public sealed interface Timing {
        /**
         * Returns occurrences near the given instant, in order. They include all that are open then, and the next one.
         */
        Stream<Span> around(Instant now);
    }

    /** A maintenance window that opens only once. */
    public record Once(Span span) implements Timing {
        @Override
        public Stream<Span> around(Instant now) {
            return Stream.of(span);
        }
    }

    /**
     * A maintenance window that opens on certain days of every week.
     *
     * <p>It begins at a local time in the zone, and its length is elapsed time, not clock time. If daylight saving
     * skips the start time, the window begins later by the length of the gap. If the start time occurs twice, it begins
     * at the first.
     *
     * @param days the days on which it begins
     * @param at the local time at which it begins
     * @param length how long it lasts; 1 minute to 7 days
     */
    public record Recurring(Set<DayOfWeek> days, LocalTime at, Duration length, ZoneId zone) implements Timing {
        public static final Duration MIN_LENGTH = Duration.ofMinutes(1);
        public static final Duration MAX_LENGTH = Duration.ofDays(7);
        private static final int WEEK = 7;

        public Recurring {
            if (days.isEmpty()) {
                throw new IllegalArgumentException("no day");
            }
            if (length.compareTo(MIN_LENGTH) < 0 || length.compareTo(MAX_LENGTH) > 0) {
                throw new IllegalArgumentException("length out of range: " + length + " (1m to 7d)");
            }
            days = Set.copyOf(EnumSet.copyOf(days));
        }

        @Override
        public Stream<Span> around(Instant now) {
            LocalDate today = now.atZone(zone).toLocalDate();
            // Search a week and a day in each direction. The extra day is for a window whose start time daylight saving
            // skips, and which may then begin after midnight.
            return today.minusDays(WEEK + 1)
                    .datesUntil(today.plusDays(WEEK + 2))
                    .filter(day -> days.contains(day.getDayOfWeek()))
                    .map(day -> ZonedDateTime.of(day, at, zone).toInstant())
                    .map(start -> new Span(start, start.plus(length)));
        }
    }

    /**
     * Returns the occurrence that is open at the given instant, if any. Of several, it returns the one that ends last.
     */
    public Optional<Span> at(Instant now) {
        return timing.around(now).filter(span -> span.contains(now)).max(Comparator.comparing(Span::until));
    }

    /** Returns when the window next opens or closes after the given instant, or empty if it never does again. */
    public Optional<Instant> nextEdge(Instant now) {
        return timing.around(now)
                .flatMap(span -> List.of(span.from(), span.until()).stream())
                .filter(edge -> edge.isAfter(now))
                .min(Comparator.naturalOrder());
    }
}
