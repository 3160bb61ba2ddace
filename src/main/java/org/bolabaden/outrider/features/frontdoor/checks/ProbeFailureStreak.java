package org.bolabaden.outrider.features.frontdoor.checks;

import java.time.Duration;
import java.time.Instant;
import org.bolabaden.outrider.core.report.overview.PathObservation;
import org.bolabaden.outrider.support.events.RequestPathStep;
import org.bolabaden.outrider.support.time.Backoff;

/**
 * The requests of one request path that have got a bad response in a row. Immutable and pure.
 *
 * @param probe the last of them
 * @param real false if the request may never have worked, so that its response says nothing of the site
 * @param served how many clients were served meanwhile
 */
record ProbeFailureStreak(
        FrontDoorProbe probe,
        FrontDoorResult probeResult,
        boolean real,
        int count,
        Instant first,
        Instant last,
        long served) {
    private static final Backoff AT_FIRST = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(3));
    private static final Duration SLOWLY = Duration.ofSeconds(15);
    private static final Duration LONG_OUTAGE = Duration.ofMinutes(5);
    private static final Backoff WHILE_UNCONNECTED = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(30));
    // An application may refuse the request for good, and must not be pestered.
    private static final Backoff SELDOM = new Backoff(Duration.ofMinutes(1), Duration.ofHours(1));

    static ProbeFailureStreak of(FrontDoorProbe probe, FrontDoorResult result, boolean real, Instant now) {
        return new ProbeFailureStreak(probe, result, real, 1, now, now, 0);
    }

    ProbeFailureStreak then(ProbeFailureStreak next) {
        return real == next.real
                ? new ProbeFailureStreak(next.probe, next.probeResult, real, count + 1, first, next.last, served)
                : next;
    }

    ProbeFailureStreak beside(long clients) {
        return new ProbeFailureStreak(probe, probeResult, real, count, first, last, clients);
    }

    boolean hasLasted(Duration time) {
        return !last.isBefore(first.plus(time));
    }

    /** Returns the time until the next request. */
    Duration pause() {
        if (real) {
            return hasLasted(LONG_OUTAGE) ? SLOWLY : AT_FIRST.after(count);
        }
        if (probeResult.hadNoConnection() || (probeResult.kind() != FrontDoorResult.Kind.UNCLEAR && count < 3)) {
            return WHILE_UNCONNECTED.after(count);
        }
        return count == 1 ? SLOWLY : SELDOM.after(2 * count - 3);
    }

    /** Returns the request path's observation with this failure in it. */
    PathObservation observation(RequestPath path, PathObservation.Result result) {
        RequestPathStep step = probeResult.hadNoConnection() && !path.is(RequestPath.Trait.DIRECT)
                ? RequestPathStep.ROUTER
                : RequestPathStep.CONTAINER;
        return path.known()
                .marked(probeResult.marks())
                .shownBy(
                        probeResult.status() == 0
                                ? ""
                                : probe.curl() + (probeResult.followed().isEmpty() ? "" : " -L"))
                .with(
                        result,
                        step,
                        probe + " " + probeResult.text(),
                        real ? FailedProbeRemedies.ofFailure(path) : FailedProbeRemedies.toVerify(path, probeResult));
    }
}
