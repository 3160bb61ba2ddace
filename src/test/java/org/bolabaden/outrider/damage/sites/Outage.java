package org.bolabaden.outrider.damage.sites;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One outage, and what a watcher told of its site during the whole run.
 *
 * @param mended when the owner began to mend it
 */
record Outage(boolean visited, Instant began, Instant mended, List<Instant> alarms, List<Instant> allClears) {
    enum Flaw {
        MISSED,
        LATE,
        FALSE_ALARM,
        REPEATED,
        FALSE_ALL_CLEAR,
        NO_ALL_CLEAR
    }

    Optional<Duration> delay() {
        return alarms.stream().filter(began::isBefore).findFirst().map(first -> Duration.between(began, first));
    }

    List<Flaw> flaws() {
        return Stream.of(Flaw.values()).filter(this::has).toList();
    }

    boolean has(Flaw flaw) {
        return switch (flaw) {
            case MISSED -> delay().isEmpty();
            case LATE ->
                delay().filter(delay -> delay.compareTo(Duration.ofSeconds(visited ? 45 : 120)) > 0)
                        .isPresent();
            case FALSE_ALARM -> alarms.stream().anyMatch(began::isAfter);
            case REPEATED ->
                alarms.stream().filter(began::isBefore).count() > 1
                        || allClears.stream().filter(mended::isBefore).count() > 1;
            case FALSE_ALL_CLEAR -> allClears.stream().anyMatch(at -> at.isAfter(began) && at.isBefore(mended));
            case NO_ALL_CLEAR -> delay().isPresent() && allClears.stream().noneMatch(alarms.getLast()::isBefore);
        };
    }
}
