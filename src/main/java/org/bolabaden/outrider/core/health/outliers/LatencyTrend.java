package org.bolabaden.outrider.core.health.outliers;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Finds a growing queue in the mean times of one copy's responses. Time is an argument, and all times are seconds.
 *
 * <p>Behind a queue the time rises in a straight line, while the responses a second stay the same. Heavier
 * pages make it jump once, and long polls make it jump up and down.
 */
final class LatencyTrend {
    private static final double MIN_READING = 1.5;
    private static final int MIN_RESPONSES = 4;
    private static final Duration REMEMBERED = Duration.ofSeconds(20);
    private static final double FALL_MEMORY = 300;
    private static final double LOW_MEMORY = 600;
    private static final double MIN_RISE = 1;
    // How well four, five and more readings must fit a straight line, as the square of their correlation with the
    // clock.
    private static final List<Double> STRAIGHTNESS = List.of(0.985, 0.95, 0.9);

    private final List<Reading> readings = new ArrayList<>();
    private RequestOutcomes open = RequestOutcomes.NONE;
    private Instant openSince;
    private double deepestFall;
    private double low = Double.POSITIVE_INFINITY;

    /** The responses of some seconds. */
    record Reading(Instant at, double seconds, RequestOutcomes outcomes) {
        double time() {
            return outcomes.times().seconds() / (double) outcomes.times().responses();
        }

        double rate() {
            return (double) outcomes.times().responses() / seconds;
        }

        /** Returns how many requests were open at once, by Little's law. */
        double open() {
            return outcomes.times().seconds() / seconds;
        }
    }

    LatencyTrend(Instant since) {
        openSince = since;
    }

    /** Takes what the copy has answered since the last call. */
    void add(RequestOutcomes outcomes, Instant now) {
        readings.removeIf(reading -> reading.at().plus(REMEMBERED).isBefore(now));
        open = open.plus(outcomes);
        double seconds = Duration.between(openSince, now).toMillis() / 1e3;
        if (open.times().responses() == 0) {
            // Traefik's counters are read at least this often.
            openSince = Collections.max(List.of(openSince, now.minusSeconds(3)));
        } else if (outcomes.times().responses() > 0
                && open.times().responses() >= MIN_RESPONSES
                && seconds >= MIN_READING) {
            close(new Reading(now, seconds, open));
        }
    }

    private void close(Reading reading) {
        double fall = latest().map(before -> before.time() - reading.time()).orElse(0.0);
        deepestFall = Math.max(fall, deepestFall * Math.exp(-reading.seconds() / FALL_MEMORY));
        low = Math.min(reading.time(), low * Math.exp(reading.seconds() / LOW_MEMORY));
        readings.add(reading);
        open = RequestOutcomes.NONE;
        openSince = reading.at();
    }

    /** Forgets the readings, which say nothing of a time in which the copy gets other clients. */
    void interrupt(Instant now) {
        readings.clear();
        open = RequestOutcomes.NONE;
        openSince = now;
    }

    Optional<Reading> latest() {
        return readings.isEmpty() ? Optional.empty() : Optional.of(readings.getLast());
    }

    /** Returns the lowest mean time of the last minutes; infinite before the first reading. */
    double low() {
        return low;
    }

    /** Returns true if the times have stayed at their lowest for some readings. */
    boolean areSteady() {
        return readings.size() >= 4 && readings.getLast().time() <= 1.3 * low;
    }

    /** Returns true unless enough readings show that the latest time is near the lowest. */
    boolean mayBeRaised() {
        return readings.size() < 3 || readings.getLast().time() >= Math.max(1.5 * low, low + 0.3);
    }

    /**
     * Returns true if the times have lately fallen by much from one reading to the next, as those of very unequal
     * requests do.
     */
    boolean jumps() {
        return latest().filter(reading -> deepestFall > 0.4 * reading.time()).isPresent();
    }

    /** Returns the time from which a growing queue has made it rise; empty if no queue grows. */
    Optional<Double> risenFrom() {
        if (readings.isEmpty()) {
            return Optional.empty();
        }
        double lowest = readings.stream().mapToDouble(Reading::time).min().orElseThrow();
        double foot = lowest + 0.1 * (readings.getLast().time() - lowest);
        int first = readings.size() - 1;
        while (readings.get(first).time() > foot) {
            first--;
        }
        List<Reading> since = readings.subList(first, readings.size());
        if (since.size() >= 4 && isRise(since)) {
            return Optional.of(since.getFirst().time());
        }
        return outgrowsTimeout() ? Optional.of(low) : Optional.empty();
    }

    /** The line bends where clients give up. Late responses before that tell a queue from a frozen copy. */
    private boolean outgrowsTimeout() {
        Reading last = readings.getLast();
        return 4 * last.outcomes().unanswered() >= last.outcomes().requests()
                && last.time() >= low + Math.max(MIN_RISE, 4 * deepestFall)
                && readings.stream()
                        .anyMatch(reading ->
                                reading.outcomes().bad() == 0 && reading.time() >= Math.max(1, last.time() / 3));
    }

    private boolean isRise(List<Reading> window) {
        double rise = window.getLast().time() - window.getFirst().time();
        int half = (window.size() + 1) / 2;
        return rise >= Math.max(MIN_RISE, 4 * deepestFall)
                && rise >= Math.min(1.5, window.getFirst().time())
                && rate(window.subList(half, window.size())) <= 1.2 * rate(window.subList(1, half))
                && straightness(window) >= STRAIGHTNESS.get(Math.min(window.size() - 4, STRAIGHTNESS.size() - 1));
    }

    /** Traefik is read at an even pace, which the moments at which the readings are taken up would only blur. */
    private static double straightness(List<Reading> window) {
        double mean = window.stream().mapToDouble(Reading::time).average().orElseThrow();
        double both = 0;
        double clock = 0;
        double times = 0;
        for (int at = 0; at < window.size(); at++) {
            double when = at - (window.size() - 1) / 2.0;
            double off = window.get(at).time() - mean;
            both += when * off;
            clock += when * when;
            times += off * off;
        }
        return both * both / (clock * times);
    }

    private static double rate(List<Reading> window) {
        return window.stream().mapToDouble(Reading::rate).average().orElseThrow();
    }
}
