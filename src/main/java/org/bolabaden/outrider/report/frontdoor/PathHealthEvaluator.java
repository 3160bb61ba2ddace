package org.bolabaden.outrider.report.frontdoor;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.bolabaden.outrider.health.outliers.SiteWideErrorRate;
import org.bolabaden.outrider.report.frontdoor.RequestPath.Trait;
import org.bolabaden.outrider.report.frontdoor.FrontDoorResult.Kind;
import org.bolabaden.outrider.report.overview.PathObservation;
import org.bolabaden.outrider.report.overview.PathObservation.Result;
import org.bolabaden.outrider.report.overview.OverviewInput;
import org.bolabaden.outrider.support.cause.RequestPathStep;
import org.jspecify.annotations.Nullable;

/**
 * Says what the record of one route shows at one moment, and notes in {@link ProbeSuccessHistory} what that proves.
 *
 * <p>The route has failed if a request that has worked keeps failing, whatever other paths answer. If only clients fail, it has errors.
 * Where no request reaches the application, its visitors decide alone. Only an answer ends a failure.
 *
 * @param shown the evidence so far
 * @param changed when the route last changed
 */
record PathHealthEvaluator(
        RequestPath way,
        PathTrafficTracker visitors,
        ProbeSuccessHistory worked,
        PathProbeSchedule requests,
        PathObservation shown,
        Instant changed,
        Instant now) {
    static final Duration LASTING = PathObservation.CONFIRMATION;
    // A client's timeout and the probe's own lie within this time.
    private static final Duration ONE_HANG = Duration.ofSeconds(20);
    // Visitors who were served speak against a request that has never worked for this long.
    private static final Duration REMEMBERED = Duration.ofMinutes(10);
    // One client's failure makes no outage.
    static final int SOME = 3;
    // The other nodes' first requests look like visitors here.
    private static final int MANY = 15;

    record Exchange(FrontDoorProbe visit, FrontDoorResult answer) {}

    /** Adds what the visitors get to what the requests show. */
    PathObservation withVisitors(
            PathObservation asked, Optional<SiteWideErrorRate> errors, boolean requestFails) {
        if (asked.result() == Result.FAILED) {
            return errors.isPresent() || visitors.keepFailing(SOME, now) || shown.metByVisitors() ? asked.met() : asked;
        }
        if (visitors.areLost()) {
            return FailedProbeRemedies.ofLostVisitors(way);
        }
        if (asked.result() == Result.ANSWERED
                && errors.filter(measured -> !measured.answered()).isPresent()
                && visitors.areUnserved(SOME, now)) {
            return FailedProbeRemedies.ofUnanswered(way);
        }
        // Errors that are shown stay so while the probe's failure is being confirmed.
        boolean confirming = shown.result() == Result.ERRORS && asked.result() == Result.PENDING;
        return errors.filter(measured -> measured.answered() && (!requestFails || confirming))
                .map(measured -> FailedProbeRemedies.ofErrors(way, measured))
                .orElse(asked);
    }

    /** @param reached whether the last request has reached the application, and not only its login */
    boolean areVisitorsLost(@Nullable ProbeFailureStreak failure, Optional<SiteWideErrorRate> errors, boolean reached) {
        return areVisitorsTheOnlyEvidence(failure, errors, reached)
                && visitors.keepFailing(failure == null ? SOME : MANY, now);
    }

    /** The kernel takes a connection for a frozen server, and a login answers for a dead application. */
    private boolean areVisitorsTheOnlyEvidence(
            @Nullable ProbeFailureStreak failure, Optional<SiteWideErrorRate> errors, boolean reached) {
        if (failure != null) {
            return !failure.real()
                    && failure.answer().isServerError()
                    && !(way.is(Trait.UNSURE) && way.proxy().equals(OverviewInput.TRAEFIK));
        }
        if (way.is(Trait.NEVER_ASKED)
                || (way.isProbedAtRest() && !requests.unauthorized().allows(ProbeTrigger.DOUBT))) {
            return errors.filter(SiteWideErrorRate::answered).isPresent();
        }
        return way.isPort()
                || (way.is(Trait.SHIELDED) && !reached && requests.answeredAt().isAfter(changed));
    }

    /** Returns true if a request fails that has not proved itself, while visitors are served. */
    boolean isUnlikeVisitors(ProbeFailureStreak failing) {
        return (!failing.real() || way.is(Trait.HAND_WRITTEN) || !worked.include(failing.visit()))
                && servesVisitors(failing, 1);
    }

    PathObservation ofFailure(ProbeFailureStreak failing) {
        if (way.isPort() && servesVisitors(failing, SOME)) {
            return failing.evidence(way, Result.ERRORS);
        }
        if (!failing.real()) {
            return failing.evidence(way, Result.UNVERIFIED);
        }

        if (shown.result() == Result.FAILED || worked.wasDown() || failing.hasLasted(LASTING) || hangsForAll(failing)) {
            worked.down(true);
            return failing.evidence(way, Result.FAILED);
        }
        return failing.evidence(way, Result.PENDING);
    }

    /** A visitor who has given up has waited long already, so one more request without an answer is enough. */
    private boolean hangsForAll(ProbeFailureStreak failing) {
        return failing.answer().kind() == Kind.SILENT
                && visitors.failedWithin(ONE_HANG, now)
                && visitors.servedAt().isBefore(now.minus(ONE_HANG));
    }

    /** HAProxy's counters take all but errors for served, so they say nothing against other failures. Traefik's count the checks of a route. */
    private boolean servesVisitors(ProbeFailureStreak failing, int enough) {
        FrontDoorResult answer = failing.answer();
        boolean telling = way.proxy().equals(OverviewInput.HAPROXY)
                ? answer.hadNoConnection() || answer.status() >= 500 || (!worked.any() && answer.kind() == Kind.UNCLEAR)
                : !way.isFrontPage(failing.visit()) || failing.visit().isDirect();
        return telling
                && failing.served() >= enough
                && (way.isPort() || visitors.servedAt().isAfter(now.minus(REMEMBERED)));
    }

    PathObservation ofAnswer(@Nullable Exchange good) {
        if (good == null || (requests.areOpen() && requests.round() != ProbeTrigger.REST)) {
            return withoutAnswer();
        }
        String seen = good.visit() + " " + good.answer().words();
        if (good.answer().kind() != Kind.ANSWERED) {
            return plain(Result.SPARED, seen);
        }
        return way.is(Trait.HAND_WRITTEN) ? ofHandWritten(good, seen) : plain(Result.ANSWERED, seen);
    }

    private PathObservation ofHandWritten(Exchange last, String seen) {
        int status = last.answer().status();
        if (visitors.total().served() > 0 || status == 401 || status == 403) {
            worked.add(last.visit(), last.answer());
            return plain(Result.ANSWERED, seen);
        }
        boolean lost = worked.any() && status / 100 != 3;
        return now.isBefore(requests.answeredAt().plus(LASTING)) && shown.result() != Result.FAILED
                ? pending()
                : way.known()
                        .with(
                                lost ? Result.FAILED : Result.UNVERIFIED,
                                RequestPathStep.ROUTER,
                                seen + ", but HAProxy's statistics show no request served by the service's backend,"
                                        + " so the response may have come from elsewhere",
                                lost
                                        ? FailedProbeRemedies.ofFailure(way)
                                        : FailedProbeRemedies.toVerify(way, last.answer()));
    }

    private PathObservation withoutAnswer() {
        PathObservation known = way.known();
        if (requests.areOpen()
                && known.result() != Result.FAILED
                && known.result() != Result.UNVERIFIED
                && !way.isIdle()) {
            return shown.result() == Result.FAILED ? shown : pending();
        }
        if (way.visit().isPresent()) {
            return plain(Result.SPARED, "it is probed only when clients' requests fail");
        }
        if (known.result() == Result.UNVERIFIED && visitors.total().served() > 0 && way.is(Trait.HAND_WRITTEN)) {
            return servedVisitors();
        }
        if (known.result() != Result.FAILED) {
            return known;
        }
        if (now.isBefore(changed.plus(LASTING))) {
            return pending();
        }
        return way.is(Trait.UNSURE) && !worked.any()
                ? known.with(Result.UNVERIFIED, known.step(), known.seen(), known.next())
                : known;
    }

    PathObservation servedVisitors() {
        return plain(Result.ANSWERED, "clients are served");
    }

    private PathObservation pending() {
        return way.known()
                .with(Result.PENDING, RequestPathStep.CONTAINER, "the last request has not been answered yet", "");
    }

    private PathObservation plain(Result result, String seen) {
        return way.known().with(result, RequestPathStep.ROUTER, seen, "");
    }
}
