package org.bolabaden.outrider.report.frontdoor;

import java.time.Duration;
import java.time.Instant;
import org.bolabaden.outrider.report.overview.PathObservation;
import org.bolabaden.outrider.support.cause.RequestPathStep;
import org.bolabaden.outrider.support.time.Backoff;

/**
 * The requests of one way that have got a bad answer in a row. Immutable and pure.
 *
 * @param visit the last of them
 * @param real false if the request may never have worked, so that its answer says nothing of the site
 * @param served how many visitors were served meanwhile
 */
record ProbeFailureStreak(
        FrontDoorProbe visit, FrontDoorResult answer, boolean real, int count, Instant first, Instant last, long served) {
    private static final Backoff AT_FIRST = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(3));
    private static final Duration SLOWLY = Duration.ofSeconds(15);
    private static final Duration LONG_OUTAGE = Duration.ofMinutes(5);
    private static final Backoff WHILE_UNCONNECTED = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(30));
    // An application may refuse the request for good, and must not be pestered.
    private static final Backoff SELDOM = new Backoff(Duration.ofMinutes(1), Duration.ofHours(1));

    static ProbeFailureStreak of(FrontDoorProbe visit, FrontDoorResult answer, boolean real, Instant now) {
        return new ProbeFailureStreak(visit, answer, real, 1, now, now, 0);
    }

    ProbeFailureStreak then(ProbeFailureStreak next) {
        return real == next.real
                ? new ProbeFailureStreak(next.visit, next.answer, real, count + 1, first, next.last, served)
                : next;
    }

    ProbeFailureStreak beside(long visitors) {
        return new ProbeFailureStreak(visit, answer, real, count, first, last, visitors);
    }

    boolean hasLasted(Duration time) {
        return !last.isBefore(first.plus(time));
    }

    /** Returns the time until the next request. */
    Duration pause() {
        if (real) {
            return hasLasted(LONG_OUTAGE) ? SLOWLY : AT_FIRST.after(count);
        }
        if (answer.hadNoConnection() || (answer.kind() != FrontDoorResult.Kind.UNCLEAR && count < 3)) {
            return WHILE_UNCONNECTED.after(count);
        }
        return count == 1 ? SLOWLY : SELDOM.after(2 * count - 3);
    }

    /** Returns the way's evidence with this failure in it. */
    PathObservation evidence(RequestPath way, PathObservation.Result result) {
        RequestPathStep step = answer.hadNoConnection() && !way.is(RequestPath.Trait.DIRECT)
                ? RequestPathStep.ROUTER
                : RequestPathStep.CONTAINER;
        return way.known()
                .shownBy(
                        answer.status() == 0
                                ? ""
                                : visit.curl() + (answer.followed().isEmpty() ? "" : " -L"))
                .with(
                        result,
                        step,
                        visit + " " + answer.words(),
                        real ? FailedProbeRemedies.ofFailure(way) : FailedProbeRemedies.toVerify(way, answer));
    }
}
