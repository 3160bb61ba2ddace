package org.bolabaden.outrider.plan;

import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import org.bolabaden.outrider.config.registry.Percent;
import org.bolabaden.outrider.health.verdicts.Latency;
import org.bolabaden.outrider.plan.PlanCarryOver.Applied;

/**
 * Lowers the weight of a backend that answers more slowly than its pool. It keeps the share {@code median / average},
 * so twice the latency gives half the weight, but never less than the floor. A faster backend gets no more than its
 * full weight: checks are cheap requests, and the fastest to answer them need not be the strongest.
 *
 * <p>Three things keep the weights steady. The dead band: a backend that is slower by less than a millisecond, or by
 * less than a fifth, counts as equally fast; once a share is applied, the band is halved, so that its edge causes no
 * chatter. The hysteresis: a share changes only by at least {@value #LEAST_CHANGE} points. The pace: it changes at most
 * every ten seconds.
 *
 * @param floor the smallest share that a backend keeps
 */
record LatencyShares(Percent floor) {
    /** The shortest time between two changes of a backend's share. */
    static final Duration PACE = Duration.ofSeconds(10);

    static final int LEAST_CHANGE = 10;
    private static final double BAND_NANOS = 1_000_000;
    private static final double BAND_SHARE = 0.2;

    /**
     * Returns the backend's share of its weight from now on.
     *
     * @param latency the backend's latency
     * @param median the pool's median latency in nanoseconds; greater than 0
     * @param before the share in force; empty if the weight was never lowered
     * @return empty if the weight was never lowered and stays full
     */
    Optional<Applied> next(Latency latency, double median, Optional<Applied> before, Instant now) {
        Percent present = before.map(Applied::share).orElse(Percent.FULL);
        Percent wanted = wanted(latency.nanos(), median, !present.equals(Percent.FULL));
        boolean rested = before.map(
                        applied -> !now.isBefore(applied.since().plus(PACE)) || now.isBefore(applied.since()))
                .orElse(true);
        if (!rested || Math.abs(wanted.points() - present.points()) < LEAST_CHANGE) {
            return before;
        }
        return Optional.of(new Applied(wanted, now, evidence(latency.nanos(), median)));
    }

    private Percent wanted(double nanos, double median, boolean applied) {
        double band = applied ? 0.5 : 1;
        if (nanos - median < BAND_NANOS * band || nanos < median * (1 + BAND_SHARE * band)) {
            return Percent.FULL;
        }
        // Keep a reduced share at least LEAST_CHANGE below 100 %. Otherwise the step back to full weight would be
        // ignored as too small.
        int points = Math.min((int) Math.round(100 * median / nanos), Percent.FULL.points() - LEAST_CHANGE);
        return new Percent(Math.max(points, floor.points()));
    }

    private static String evidence(double nanos, double median) {
        return String.format(
                Locale.ROOT, "answers in %.1f ms, the service's backends in %.1f ms", nanos / 1e6, median / 1e6);
    }
}
