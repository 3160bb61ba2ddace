package org.bolabaden.outrider.damage.sites;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One outage, with Outrider's messages about its site and the plain monitor's alerts.
 *
 * @param ended when the site came back for good
 * @param crashed how long its container stayed down after the first crash; zero without a crash
 */
record Outage(
        Instant began,
        Instant ended,
        Duration crashed,
        List<Instant> alerts,
        List<Instant> recoveries,
        List<Instant> ofMonitor) {
    private static final int SILENT_SECONDS = 100;
    private static final int CRASH_SECONDS = 30;

    enum Flaw {
        MISSED,
        LATE_FOR_A_CRASH,
        FALSE_ALERT,
        REPEATED,
        FALSE_RECOVERY,
        NO_RECOVERY
    }

    Optional<Long> delay() {
        return secondsUntil(alerts);
    }

    Optional<Long> monitorsDelay() {
        return secondsUntil(ofMonitor);
    }

    private Optional<Long> secondsUntil(List<Instant> times) {
        return times.stream()
                .filter(began::isBefore)
                .findFirst()
                .map(first -> Duration.between(began, first).toSeconds());
    }

    List<Flaw> flaws() {
        return Stream.of(Flaw.values()).filter(this::has).toList();
    }

    private boolean has(Flaw flaw) {
        return switch (flaw) {
            case MISSED -> monitorsDelay().isPresent() && delay().isEmpty();
            case LATE_FOR_A_CRASH ->
                crashed.toSeconds() > CRASH_SECONDS && delay().orElse(Long.MAX_VALUE) > CRASH_SECONDS;
            case FALSE_ALERT ->
                alerts.stream().anyMatch(began::isAfter)
                        || (!alerts.isEmpty() && crashed.isZero() && ended.isBefore(began.plusSeconds(SILENT_SECONDS)));
            case REPEATED -> alerts.size() > 1 || recoveries.size() > 1;
            case FALSE_RECOVERY -> recoveries.stream().anyMatch(at -> alerts.isEmpty() || at.isBefore(ended));
            case NO_RECOVERY -> !alerts.isEmpty() && recoveries.isEmpty();
        };
    }

    @Override
    public String toString() {
        return "Outrider %s, monitor %s %s".formatted(words(delay()), words(monitorsDelay()), flaws());
    }

    private static String words(Optional<Long> delay) {
        return delay.map(seconds -> seconds + " s").orElse("silent");
    }
}
