package org.bolabaden.outrider.core.health.outliers;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.bolabaden.outrider.core.health.weights.LocalQueueingEvidence;
import org.bolabaden.outrider.core.health.weights.LocalQueueingEvidence.Status;

/**
 * Tells whether requests queue at this node's copy behind Traefik. Time is an argument, and nothing here does I/O.
 *
 * <p>Traefik counts a request only when it has ended, and cannot tell a wait from a heavy page or a long poll. So long
 * times only raise a suspicion. A {@link ComparedLatency} decides: a queue also holds up Outrider's request, and the
 * same request shows whether another copy has room. Where the front page is not in the queue, or access control answers
 * first, {@link LatencyTrend} finds the queue some seconds later.
 */
final class RequestQueueDetector {
    private static final double SUSPICIOUS_SECONDS = 0.25;
    private static final double SUSPICIOUS_FAILURES = 0.05;
    // A single request waits for no other.
    private static final double SUSPICIOUS_OPEN = 1.5;
    private static final Duration FRESH = Duration.ofSeconds(8);
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(2);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(32);
    // A time that is this many times as long as at the last race ends the pause.
    private static final double WORSE = 1.4;
    // Some front pages take their time by chance. Each series of lost races that breaks off makes the next one longer.
    private static final int MIN_LOSSES = 2;
    private static final int MAX_LOSSES = 6;
    private static final Duration BROKEN_SERIES_MEMORY = Duration.ofMinutes(30);
    // Each race lengthens the queues of copies that are all busy.
    private static final Duration AMONG_BUSY_COPIES = Duration.ofSeconds(12);
    // A front page that takes longer than these seconds may have met a queue.
    private static final double COPIES_WAIT = 0.75;

    // A node whose copy fills up at the same time has said so by then. A longer queue than those seconds cannot wait
    // for that.
    private static final Duration PEER_REPORT_DELAY = Duration.ofSeconds(3);
    private static final double URGENT_SECONDS = 1;

    private final LatencyTrend trend;
    private Optional<Instant> suspectedSince = Optional.empty();
    private Optional<ComparedLatency> last = Optional.empty();
    private Instant racedAt = Instant.MIN;
    private Duration pause = FIRST_PAUSE;
    private double timeAtRace;
    private boolean noRoom;
    private boolean allBusy;
    private int losses;
    private int brokenSeries;
    private Instant brokenUntil = Instant.MIN;

    RequestQueueDetector(Instant since) {
        trend = new LatencyTrend(since);
    }

    /** Takes what the copy has answered since the last call, while it had all clients of this node. */
    void count(RequestOutcomes outcomes, Instant now) {
        trend.add(outcomes, now);
        if (suspicion(now).isEmpty()) {
            losses = 0;
            suspectedSince = Optional.empty();
        } else if (suspectedSince.isEmpty()) {
            suspectedSince = Optional.of(now);
        }
    }

    /** Returns true if requests may queue at the copy, so that it has no room for another node's clients. */
    boolean fillsUp(Instant now) {
        return suspicion(now).isPresent() && trend.mayBeRaised();
    }

    /** Forgets the evidence, because the copy shares its clients now. */
    void interrupt(Instant now) {
        trend.interrupt(now);
        suspectedSince = Optional.empty();
        last = Optional.empty();
        allBusy = false;
        brokenSeries = 0;
        pause = FIRST_PAUSE;
        losses = 0;
    }

    private Optional<LatencyTrend.Reading> fresh(Instant now) {
        return trend.latest().filter(reading -> reading.at().plus(FRESH).isAfter(now));
    }

    private Optional<LatencyTrend.Reading> suspicion(Instant now) {
        return fresh(now)
                .filter(reading -> reading.outcomes().answered() > 0 && reading.open() >= SUSPICIOUS_OPEN)
                .filter(reading -> reading.time() >= SUSPICIOUS_SECONDS || fails(reading));
    }

    private static boolean fails(LatencyTrend.Reading reading) {
        return (double) reading.outcomes().failed()
                >= SUSPICIOUS_FAILURES * (double) reading.outcomes().requests();
    }

    boolean wantsRace(Instant now) {
        return suspicion(now)
                .filter(reading -> suspectedSince
                                .filter(since -> !now.isBefore(since.plus(PEER_REPORT_DELAY)))
                                .isPresent()
                        || reading.time() >= trend.low() + URGENT_SECONDS
                        || fails(reading))
                .filter(reading -> isUndecided()
                        || !now.isBefore(racedAt.plus(pause))
                        || (!allBusy && reading.time() >= WORSE * timeAtRace))
                .isPresent();
    }

    private boolean isUndecided() {
        return losses > 0 && losses < neededLosses();
    }

    void take(ComparedLatency race, Instant now) {
        boolean slow = !race.isRefused() && Math.min(race.own(), race.copy()) > COPIES_WAIT && !trend.areSteady();
        allBusy = slow && race.own() <= 1.3 * race.copy();
        noRoom = allBusy || (slow && !hasRoom(race));
        if (race.isLost() && !noRoom) {
            boolean refuses = race.isRefused()
                    && trend.latest().filter(RequestQueueDetector::fails).isPresent();
            pause = losses == 0 ? FIRST_PAUSE : longerPause();
            losses = refuses ? MAX_LOSSES : losses + 1;
        } else {
            if (isUndecided()) {
                brokenSeries++;
                brokenUntil = now.plus(BROKEN_SERIES_MEMORY);
            } else if (now.isAfter(brokenUntil)) {
                brokenSeries = 0;
            }
            losses = 0;
            pause = longerPause();
        }
        last = Optional.of(race);
        racedAt = now;
        timeAtRace = Math.max(
                0.9 * timeAtRace, trend.latest().map(LatencyTrend.Reading::time).orElse(0.0));
    }

    private Duration longerPause() {
        Duration min = allBusy ? AMONG_BUSY_COPIES : FIRST_PAUSE;
        Duration doubled = last.isEmpty() ? FIRST_PAUSE : pause.multipliedBy(2);
        return Duration.ofSeconds(Math.clamp(doubled.toSeconds(), min.toSeconds(), MAX_PAUSE.toSeconds()));
    }

    private int neededLosses() {
        return Math.min(MAX_LOSSES, MIN_LOSSES + brokenSeries + (trend.jumps() ? 2 : 0));
    }

    /** A front page may be much heavier than the other pages. Then it takes as long as in the race before. */
    private boolean hasRoom(ComparedLatency race) {
        return race.copy() <= COPIES_WAIT + 2 * trend.low()
                || last.filter(before -> Math.abs(race.copy() / before.copy() - 1) < 0.1)
                        .isPresent();
    }

    LocalQueueingEvidence evidence(Instant now) {
        Optional<ComparedLatency> race =
                last.filter(_ -> racedAt.plus(MAX_PAUSE).plus(FRESH).isAfter(now));
        if (race.isPresent() && losses >= neededLosses()) {
            return new LocalQueueingEvidence(Status.PROVEN, describe(race.get()));
        }
        if (race.isPresent() && noRoom) {
            return new LocalQueueingEvidence(Status.NO_ROOM, "");
        }
        return fresh(now)
                .filter(reading -> reading.open() >= SUSPICIOUS_OPEN)
                .flatMap(reading -> trend.risenFrom()
                        .map(from -> "latency rose from " + millis(from) + " to " + millis(reading.time())))
                .map(evidence -> new LocalQueueingEvidence(Status.PROVEN, evidence))
                .orElse(new LocalQueueingEvidence(Status.DOUBTED, ""));
    }

    private static String describe(ComparedLatency race) {
        return "its front page " + (race.isRefused() ? "was refused" : "took " + millis(race.own()) + " or more")
                + ", and took " + millis(race.copy()) + " at another copy";
    }

    private static String millis(double seconds) {
        return Math.round(1e3 * seconds) + " ms";
    }
}
