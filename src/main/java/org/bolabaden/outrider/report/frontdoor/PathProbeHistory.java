package org.bolabaden.outrider.report.frontdoor;

import static java.net.HttpURLConnection.HTTP_FORBIDDEN;
import static java.net.HttpURLConnection.HTTP_INTERNAL_ERROR;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.health.outliers.SiteWideErrorRate;
import org.bolabaden.outrider.report.frontdoor.RequestPath.Trait;
import org.bolabaden.outrider.report.frontdoor.FrontDoorResult.Kind;
import org.bolabaden.outrider.report.overview.PathObservation;
import org.bolabaden.outrider.report.overview.PathObservation.Result;
import org.jspecify.annotations.Nullable;

/**
 * The one record of evidence for a route: Outrider's own requests, and what its visitors get. Time is an argument. Not thread-safe.
 *
 * <p>A route is asked for each {@link ProbeTrigger reason}, and a failed request is repeated until it is answered. {@link PathProbeSchedule} has the
 * requests that are open, and {@link PathHealthEvaluator} says what the record shows.
 */
final class PathProbeHistory {
    // Traefik loads a changed file after up to 2 s. The wait also keeps the request out of a failover.
    private static final Duration SETTLING = Duration.ofSeconds(3);
    // The last answer counts for this long after the next request is due, so that a harmless change shows nowhere.
    private static final Duration GRACE = Duration.ofSeconds(6);
    // The measured errors of a site may be this old.
    private static final Duration OLDEST_ERRORS = Duration.ofSeconds(40);
    private static final Duration PROMPT = Duration.ofMillis(1_500);
    private final PathTrafficTracker visitors = new PathTrafficTracker();
    private final ProbeSuccessHistory worked = new ProbeSuccessHistory();
    private final PathProbeSchedule requests = new PathProbeSchedule();
    private final ProbeAdmission passage = new ProbeAdmission();
    private RequestPath way;
    private Instant changed;
    private Instant graceEnd = Instant.MIN;
    // When the proxy last counted errors that are explained: an own request's, or those of a time without a backend.
    private Instant explainedAt = Instant.MIN;
    private Instant recoveredAt = Instant.MIN;
    private boolean reached;
    private boolean pageless;
    // True while the route is well, and nothing has happened to it since that was judged.
    private boolean settled;
    private Optional<SiteWideErrorRate> errors = Optional.empty();
    private PathHealthEvaluator.@Nullable Exchange good;
    private @Nullable ProbeFailureStreak failure;
    private PathObservation shown;

    PathProbeHistory(RequestPath way, Instant now) {
        this.way = way;
        this.changed = now;
        this.shown = way.known();
        passage.follow(way.application().guards());
        ask(ProbeTrigger.CHANGE, now, GRACE);
    }

    RequestPath way() {
        return way;
    }

    PathTrafficTracker visitors() {
        return visitors;
    }

    ProbeSuccessHistory worked() {
        return worked;
    }

    Instant answeredAt() {
        return requests.answeredAt();
    }

    Instant recoveredAt() {
        return recoveredAt;
    }

    /** Takes the route as it is now. A failure stands until a request shows its end. */
    void follow(RequestPath next, Instant now) {
        if (next.equals(way)) {
            return;
        }
        if (way.is(Trait.SHIELDED) && !next.is(Trait.SHIELDED) && next.is(Trait.OWN_CONTAINER)) {
            worked.forget();
        }
        explainedAt = way.isIdle() && worked.any() ? now : explainedAt;
        way = next;
        changed = now;
        settled = false;
        requests.outdate();
        pageless = false;
        good = null;
        if (way.isIdle()) {
            requests.sendNoMore();
        } else {
            passage.follow(way.application().guards());
        }
        visitors.forgetFailures();
        if (shown.result() != Result.FAILED || requestsOf(requests.round(), now).isEmpty()) {
            failure = null;
            requests.continueAs(ProbeTrigger.CHANGE);
        }
        ask(ProbeTrigger.CHANGE, shown.result().passes() ? now.plus(SETTLING) : now, GRACE);
    }

    /** Has the route asked. The last answer counts for the grace after that time. */
    private void ask(ProbeTrigger reason, Instant at, Duration grace) {
        ProbeTrigger next = Collections.max(List.of(requests.round(), reason));
        if (shown.result().passes() && graceEnd.equals(Instant.MIN)) {
            graceEnd = at.plus(grace);
        }
        if (!requestsOf(next, at).isEmpty()) {
            requests.begin(next, at);
            good = null;
        }
    }

    private List<FrontDoorProbe> requestsOf(ProbeTrigger reason, Instant now) {
        // The clients of a hand-written HAProxy still come where it used to answer, whatever its file says now.
        Optional<FrontDoorProbe> atProxy =
                way.is(Trait.HAND_WRITTEN) ? worked.atProxy().or(way::visit) : way.visit();
        boolean throughLogin = !way.is(Trait.SHIELDED) || failure != null || requests.mayAskLogin(now);
        if (way.isIdle()) {
            return List.of();
        }
        return failure != null || requests.unauthorized().allows(reason)
                ? reason.requests(way, atProxy, throughLogin)
                : ProbeTrigger.REST.requests(way, atProxy, false).stream()
                        .filter(visit -> !way.reachesApplication(visit))
                        .toList();
    }

    /** Returns true if the route has a request that has worked, and has not been probed since that time. */
    boolean isQuietSince(Instant time) {
        return good != null
                && !pageless
                && !requests.areOpen()
                && !answeredAt().isAfter(time)
                && !requestsOf(ProbeTrigger.REST, time).isEmpty();
    }

    /** Repeats the request that has worked. Its last answer counts meanwhile. */
    void repeat(Instant now) {
        requests.sendAt(now);
    }

    /** Asks at once for an operator, unless an answer has just come. */
    void askNow(Instant now) {
        if (!way.isPort() && !pageless && now.isAfter(answeredAt().plus(PROMPT))) {
            ask(ProbeTrigger.EXPLAIN, now, PROMPT);
        }
    }

    /** Takes the proxy's counters, and returns true if they have changed. */
    boolean count(ClientRequestCounts total, Instant now) {
        if (total.equals(visitors.total())) {
            return false;
        }
        settled = false;
        if (way.is(Trait.HAND_WRITTEN)
                && good != null
                && total.served() == 0
                && visitors.total().served() > 0) {
            // After a reload or "clear counters", the counters no longer show where the last request went.
            ask(ProbeTrigger.CHANGE, now.plus(SETTLING), GRACE);
        }
        ClientRequestCounts grown = visitors.read(total, now);
        if (grown.equals(ClientRequestCounts.NONE) || way.isIdle()) {
            return true;
        }
        if (!way.isPort()) {
            visitors.count(grown, now);
        }
        if (visitors.noteFirstError(grown, now) && way.isProbedAtRest() && isQuietSince(now)) {
            repeat(now);
        }
        if (failure == null) {
            if (grown.failed() * 3 > grown.served()) {
                doubt(ProbeTrigger.DOUBT, now);
            } else if (!pageless && way.visit().isPresent() && passage.callsForProbe(grown, now)) {
                ask(ProbeTrigger.GUARD, now, GRACE);
            }
        } else if (grown.served() > grown.failed()
                && now.minus(PathHealthEvaluator.LASTING).isAfter(failure.first())) {
            // The counters are seconds old, and may at first still show visitors from before the failure.
            failure = failure.beside(failure.served() + grown.served());
            if (failure.answer().status() == HTTP_FORBIDDEN) {
                passage.contradict();
            }
        } else if (visitors.keepFailing(PathHealthEvaluator.SOME, now)) {
            failure = failure.beside(0);
        }
        return true;
    }

    /** Takes the errors that were measured for the whole site. They count unless they may all be explained. */
    void measure(Optional<SiteWideErrorRate> measured, Instant now) {
        errors = measured.filter(
                _ -> !way.isIdle() && (haveVisitorsFailed(now) || now.isAfter(explainedAt.plus(OLDEST_ERRORS))));
        if (errors.isPresent() && failure == null) {
            doubt(errors.get().most() ? ProbeTrigger.SECOND_OPINION : ProbeTrigger.DOUBT, now);
        }
    }

    /** The first readings after a change still show the time before it. */
    private boolean haveVisitorsFailed(Instant now) {
        return visitors.failedWithin(
                Collections.min(
                        List.of(OLDEST_ERRORS, Duration.between(changed.plus(PathHealthEvaluator.LASTING), now))),
                now);
    }

    private void doubt(ProbeTrigger reason, Instant now) {
        if (!pageless || visitors.keepFailing(PathHealthEvaluator.SOME, now)) {
            ask(reason, Collections.max(List.of(now, answeredAt().plus(PathHealthEvaluator.LASTING))), GRACE);
        }
    }

    boolean isDue(Instant now) {
        return requests.isDue(now);
    }

    /** Returns true while a request is under way, or should be. */
    boolean awaitsAnswer(Instant now) {
        return requests.awaitAnswer(now);
    }

    /** Returns when a request that has worked began to fail; empty if none fails. */
    Optional<Instant> failingSince() {
        return Optional.ofNullable(failure).filter(ProbeFailureStreak::real).map(ProbeFailureStreak::first);
    }

    /** Returns true if the failure is in the verdict, and nothing on the route has changed since the last request. */
    boolean isKnownToFail() {
        return failure != null
                && !requests.isRoundUnfinished()
                && shown.result() == Result.FAILED
                && answeredAt().isAfter(changed);
    }

    /** Returns the request that is due, whose answer must be given to {@link #take}. */
    Optional<FrontDoorProbe> next(Instant now) {
        return isDue(now) ? requests.send(requestsOf(requests.round(), now)) : Optional.empty();
    }

    /** Takes the answer to the request that {@link #next} has returned. */
    void take(FrontDoorResult received, Instant now) {
        settled = false;
        requests.answered(received, now).ifPresent(visit -> take(visit, received, now));
    }

    private void take(FrontDoorProbe visit, FrontDoorResult received, Instant now) {
        explainedAt = received.isGood() || visit.isDirect() ? explainedAt : now;
        FrontDoorResult answer = worked.weigh(
                way, visit, visit.isDirect() ? received : passage.weigh(received, visitors.servedAt(), now));
        requests.countUnauthorized(way, visit, answer);
        if (way.isFrontPage(visit) ? answer.isServerError() : !answer.isGood()) {
            fail(visit, answer, now);
        } else {
            pass(visit, answer, now);
        }
    }

    private void pass(FrontDoorProbe visit, FrontDoorResult answer, Instant now) {
        boolean answered = answer.kind() == Kind.ANSWERED;
        if (!way.isFrontPage(visit)) {
            good = answered || good == null ? new PathHealthEvaluator.Exchange(visit, answer) : good;
            reached = way.reachesApplication(visit) ? answered : reached;

            if (answered && !way.is(Trait.HAND_WRITTEN)) {
                worked.add(visit, answer);
            }
        }
        if (requests.isRoundUnfinished()) {
            requests.sendAt(now);
            return;
        }
        if (failure != null || (reached && !way.isPort() && visitors.areLost())) {
            visitors.forgetFailures();
            errors = Optional.empty();
        }
        recoveredAt = worked.wasDown() ? now : recoveredAt;
        worked.down(false);
        failure = null;
        pageless = false;
        requests.continueAs(ProbeTrigger.REST);
        if (shown.result() == Result.FAILED) {
            // The counters still show the outage's errors. The next probe that they bring on must not hide this answer.
            shown = evidence(now);
        }
    }

    private void fail(FrontDoorProbe visit, FrontDoorResult answer, Instant now) {
        ProbeFailureStreak next = ProbeFailureStreak.of(
                visit, answer, way.isFrontPage(visit) || worked.isFailure(way, visit, answer, visitors.total()), now);
        failure = failure == null ? next : failure.then(next);
        good = null;
        requests.startOver();
        boolean meetsGuard = !visit.isDirect()
                && (way.is(Trait.ONLY_IN_DOUBT) || !visit.terms().awake().isEmpty());
        requests.sendAt(failure.real() || !meetsGuard ? now.plus(failure.pause()) : Instant.MAX);
        if (!visit.terms().logins().isEmpty()) {
            requests.continueAs(ProbeTrigger.CHANGE);
        }
        if (requests.round() == ProbeTrigger.EXPLAIN) {
            graceEnd = Instant.MIN;
        }
    }

    /** Returns true if the evidence cannot change by time alone. */
    boolean isAtRest(Instant now) {
        return !requests.awaitAnswer(now.plus(GRACE))
                && errors.isEmpty()
                && graceEnd.equals(Instant.MIN)
                && (shown.result() != Result.PENDING || way.isIdle());
    }

    PathObservation evidence(Instant now) {
        if (settled && isUndisturbed()) {
            return shown;
        }
        PathHealthEvaluator judge = new PathHealthEvaluator(way, visitors, worked, requests, shown, changed, now);
        PathObservation asked = ofRequests(judge);
        if (judge.areVisitorsLost(failure, errors, reached)) {
            visitors.giveUp();
        }
        PathObservation found = judge.withVisitors(asked, errors, failure != null);
        if (found.result() != Result.PENDING || !now.isBefore(graceEnd)) {
            shown = found;
            graceEnd = Instant.MIN;
        }
        settled = found.result().passes() && isUndisturbed();
        return shown;
    }

    /** A port's bytes are counted beside this object, so a port is always judged anew. */
    private boolean isUndisturbed() {
        return failure == null && errors.isEmpty() && !requests.areOpen() && !way.isPort();
    }

    private PathObservation ofRequests(PathHealthEvaluator judge) {
        if (failure != null && judge.isUnlikeVisitors(failure)) {
            dropRequest(failure);
            return judge.servedVisitors();
        }
        if (failure == null) {
            return pageless ? judge.servedVisitors() : judge.ofAnswer(good);
        }
        PathObservation seen = judge.ofFailure(failure);
        return isOfMiddleware(failure) ? FailedProbeRemedies.ofMiddleware(way, seen) : seen;
    }

    /** Traefik answers 502 to 504 if it cannot reach the container, so these say nothing of a middleware. */
    private boolean isOfMiddleware(ProbeFailureStreak failing) {
        return failing.real()
                && reached
                && !way.reachesApplication(failing.visit())
                && !way.application().guards().deciding().isEmpty()
                && Set.of(HTTP_FORBIDDEN, HTTP_INTERNAL_ERROR)
                        .contains(failing.answer().status());
    }

    /** The visitors are the evidence until they fail or the route changes. */
    private void dropRequest(ProbeFailureStreak failing) {
        failure = null;
        requests.continueAs(ProbeTrigger.REST);
        if (way.isFrontPage(failing.visit())) {
            requests.sendAt(failing.last());
        } else {
            worked.forget();
            pageless = true;
            requests.sendNoMore();
        }
    }
}
