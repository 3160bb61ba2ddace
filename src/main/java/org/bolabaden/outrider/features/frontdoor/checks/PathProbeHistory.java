package org.bolabaden.outrider.features.frontdoor.checks;

import static java.net.HttpURLConnection.HTTP_FORBIDDEN;
import static java.net.HttpURLConnection.HTTP_INTERNAL_ERROR;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.health.outliers.SiteWideErrorRate;
import org.bolabaden.outrider.core.report.overview.PathObservation;
import org.bolabaden.outrider.core.report.overview.PathObservation.Result;
import org.bolabaden.outrider.features.frontdoor.checks.FrontDoorResult.Kind;
import org.bolabaden.outrider.features.frontdoor.checks.RequestPath.Trait;
import org.jspecify.annotations.Nullable;

/**
 * The one record of evidence for a request path: Outrider's own requests, and what its clients get. Time is an
 * argument. Not thread-safe.
 *
 * <p>A request path is probed for each {@link ProbeTrigger reason}, and a failed request is repeated until it is
 * answered. {@link PathProbeSchedule} has the requests that are open, and {@link PathHealthEvaluator} says what the
 * record shows.
 */
final class PathProbeHistory {
    // Traefik loads a changed file after up to 2 s. The wait also keeps the request out of a failover.
    private static final Duration SETTLING = Duration.ofSeconds(3);
    // The last response counts for this long after the next request is due, so that a harmless change shows nowhere.
    private static final Duration GRACE = Duration.ofSeconds(6);
    // The measured errors of a site may be this old.
    private static final Duration MAX_ERRORS_AGE = Duration.ofSeconds(40);
    private static final Duration PROMPT = Duration.ofMillis(1_500);
    private final PathTrafficTracker clients = new PathTrafficTracker();
    private final ProbeSuccessHistory successes = new ProbeSuccessHistory();
    private final PathProbeSchedule schedule = new PathProbeSchedule();
    private final ProbeAdmission admission = new ProbeAdmission();
    private RequestPath path;
    private Instant changed;
    private Instant graceEnd = Instant.MIN;
    // When the proxy last counted errors that are explained: an own request's, or those of a time without a backend.
    private Instant explainedAt = Instant.MIN;
    private Instant recoveredAt = Instant.MIN;
    private boolean reached;
    private boolean pageless;
    // True while the request path is well, and nothing has happened to it since that was judged.
    private boolean settled;
    private Optional<SiteWideErrorRate> errors = Optional.empty();
    private PathHealthEvaluator.@Nullable Exchange good;
    private @Nullable ProbeFailureStreak failure;
    private PathObservation shown;

    PathProbeHistory(RequestPath path, Instant now) {
        this.path = path;
        this.changed = now;
        this.shown = path.known();
        admission.follow(path.application().accessControl());
        requestProbe(ProbeTrigger.CHANGE, now, GRACE);
    }

    RequestPath path() {
        return path;
    }

    PathTrafficTracker clients() {
        return clients;
    }

    ProbeSuccessHistory successes() {
        return successes;
    }

    Instant answeredAt() {
        return schedule.answeredAt();
    }

    Instant recoveredAt() {
        return recoveredAt;
    }

    /** Takes the request path as it is now. A failure stands until a request shows its end. */
    void follow(RequestPath next, Instant now) {
        if (next.equals(path)) {
            return;
        }
        if (path.is(Trait.SHIELDED) && !next.is(Trait.SHIELDED) && next.is(Trait.OWN_CONTAINER)) {
            successes.forget();
        }
        explainedAt = path.isIdle() && successes.any() ? now : explainedAt;
        path = next;
        changed = now;
        settled = false;
        schedule.outdate();
        pageless = false;
        good = null;
        if (path.isIdle()) {
            schedule.sendNoMore();
        } else {
            admission.follow(path.application().accessControl());
        }
        clients.forgetFailures();
        if (shown.result() != Result.FAILED || probesOf(schedule.round(), now).isEmpty()) {
            failure = null;
            schedule.continueAs(ProbeTrigger.CHANGE);
        }
        requestProbe(ProbeTrigger.CHANGE, shown.result().passes() ? now.plus(SETTLING) : now, GRACE);
    }

    /** Has the request path probed. The last response counts for the grace after that time. */
    private void requestProbe(ProbeTrigger trigger, Instant at, Duration grace) {
        ProbeTrigger next = Collections.max(List.of(schedule.round(), trigger));
        if (shown.result().passes() && graceEnd.equals(Instant.MIN)) {
            graceEnd = at.plus(grace);
        }
        if (!probesOf(next, at).isEmpty()) {
            schedule.begin(next, at);
            good = null;
        }
    }

    private List<FrontDoorProbe> probesOf(ProbeTrigger trigger, Instant now) {
        // The clients of a hand-written HAProxy still come where it used to answer, whatever its file says now.
        Optional<FrontDoorProbe> atProxy =
                path.is(Trait.HAND_WRITTEN) ? successes.atProxy().or(path::probe) : path.probe();
        boolean throughAuth = !path.is(Trait.SHIELDED) || failure != null || schedule.mayProbeAuth(now);
        if (path.isIdle()) {
            return List.of();
        }
        return failure != null || schedule.unauthorized().allows(trigger)
                ? trigger.probes(path, atProxy, throughAuth)
                : ProbeTrigger.REST.probes(path, atProxy, false).stream()
                        .filter(probe -> !path.reachesApplication(probe))
                        .toList();
    }

    /** Returns true if the request path has a request that has worked, and has not been probed since that time. */
    boolean isQuietSince(Instant time) {
        return good != null
                && !pageless
                && !schedule.areOpen()
                && !answeredAt().isAfter(time)
                && !probesOf(ProbeTrigger.REST, time).isEmpty();
    }

    /** Repeats the request that has worked. Its last response counts meanwhile. */
    void repeat(Instant now) {
        schedule.sendAt(now);
    }

    /** Probes at once for an operator, unless a response has just come. */
    void probeNow(Instant now) {
        if (!path.isPort() && !pageless && now.isAfter(answeredAt().plus(PROMPT))) {
            requestProbe(ProbeTrigger.EXPLAIN, now, PROMPT);
        }
    }

    /** Takes the proxy's counters, and returns true if they have changed. */
    boolean count(ClientRequestCounts total, Instant now) {
        if (total.equals(clients.total())) {
            return false;
        }
        settled = false;
        if (path.is(Trait.HAND_WRITTEN)
                && good != null
                && total.served() == 0
                && clients.total().served() > 0) {
            // After a reload or "clear counters", the counters no longer show where the last request went.
            requestProbe(ProbeTrigger.CHANGE, now.plus(SETTLING), GRACE);
        }
        ClientRequestCounts grown = clients.read(total, now);
        if (grown.equals(ClientRequestCounts.NONE) || path.isIdle()) {
            return true;
        }
        if (!path.isPort()) {
            clients.count(grown, now);
        }
        if (clients.noteFirstError(grown, now) && path.isProbedAtRest() && isQuietSince(now)) {
            repeat(now);
        }
        if (failure == null) {
            if (grown.failed() * 3 > grown.served()) {
                doubt(ProbeTrigger.DOUBT, now);
            } else if (!pageless && path.probe().isPresent() && admission.callsForProbe(grown, now)) {
                requestProbe(ProbeTrigger.GUARD, now, GRACE);
            }
        } else if (grown.served() > grown.failed()
                && now.minus(PathHealthEvaluator.LASTING).isAfter(failure.first())) {
            // The counters are seconds old, and may at first still show clients from before the failure.
            failure = failure.beside(failure.served() + grown.served());
            if (failure.probeResult().status() == HTTP_FORBIDDEN) {
                admission.contradict();
            }
        } else if (clients.keepFailing(PathHealthEvaluator.SOME, now)) {
            failure = failure.beside(0);
        }
        return true;
    }

    /** Takes the errors that were measured for the whole site. They count unless they may all be explained. */
    void measure(Optional<SiteWideErrorRate> measured, Instant now) {
        errors = measured.filter(
                _ -> !path.isIdle() && (haveClientsFailed(now) || now.isAfter(explainedAt.plus(MAX_ERRORS_AGE))));
        if (errors.isPresent() && failure == null) {
            doubt(errors.get().mostFail() ? ProbeTrigger.SECOND_OPINION : ProbeTrigger.DOUBT, now);
        }
    }

    /** The first readings after a change still show the time before it. */
    private boolean haveClientsFailed(Instant now) {
        return clients.failedWithin(
                Collections.min(
                        List.of(MAX_ERRORS_AGE, Duration.between(changed.plus(PathHealthEvaluator.LASTING), now))),
                now);
    }

    private void doubt(ProbeTrigger trigger, Instant now) {
        if (!pageless || clients.keepFailing(PathHealthEvaluator.SOME, now)) {
            requestProbe(trigger, Collections.max(List.of(now, answeredAt().plus(PathHealthEvaluator.LASTING))), GRACE);
        }
    }

    boolean isDue(Instant now) {
        return schedule.isDue(now);
    }

    /** Returns true while a request is under way, or should be. */
    boolean awaitsResponse(Instant now) {
        return schedule.awaitsResponse(now);
    }

    /** Returns when a request that has worked began to fail; empty if none fails. */
    Optional<Instant> failingSince() {
        return Optional.ofNullable(failure).filter(ProbeFailureStreak::real).map(ProbeFailureStreak::first);
    }

    /**
     * Returns true if the failure is in the overview, and nothing on the request path has changed since the last
     * request.
     */
    boolean isKnownToFail() {
        return failure != null
                && !schedule.isRoundUnfinished()
                && shown.result() == Result.FAILED
                && answeredAt().isAfter(changed);
    }

    /** Returns the request that is due, whose response must be given to {@link #take}. */
    Optional<FrontDoorProbe> next(Instant now) {
        return isDue(now) ? schedule.send(probesOf(schedule.round(), now)) : Optional.empty();
    }

    /** Takes the response to the request that {@link #next} has returned. */
    void take(FrontDoorResult received, Instant now) {
        settled = false;
        schedule.answered(received, now).ifPresent(probe -> take(probe, received, now));
    }

    private void take(FrontDoorProbe probe, FrontDoorResult received, Instant now) {
        explainedAt = received.isGood() || probe.isDirect() ? explainedAt : now;
        FrontDoorResult result = successes.weigh(
                path, probe, probe.isDirect() ? received : admission.weigh(received, clients.servedAt(), now));
        schedule.countUnauthorized(path, probe, result);
        if (path.isFrontPage(probe) ? result.isServerError() : !result.isGood()) {
            fail(probe, result, now);
        } else {
            pass(probe, result, now);
        }
    }

    private void pass(FrontDoorProbe probe, FrontDoorResult result, Instant now) {
        boolean answered = result.kind() == Kind.ANSWERED;
        if (!path.isFrontPage(probe)) {
            good = answered || good == null ? new PathHealthEvaluator.Exchange(probe, result) : good;
            reached = path.reachesApplication(probe) ? answered : reached;

            if (answered && !path.is(Trait.HAND_WRITTEN)) {
                successes.add(probe, result);
            }
        }
        if (schedule.isRoundUnfinished()) {
            schedule.sendAt(now);
            return;
        }
        if (failure != null || (reached && !path.isPort() && clients.areLost())) {
            clients.forgetFailures();
            errors = Optional.empty();
        }
        recoveredAt = successes.wasDown() ? now : recoveredAt;
        successes.down(false);
        failure = null;
        pageless = false;
        schedule.continueAs(ProbeTrigger.REST);
        if (shown.result() == Result.FAILED) {
            // The counters still show the outage's errors. The next probe that they bring on must not hide this
            // response.
            shown = observation(now);
        }
    }

    private void fail(FrontDoorProbe probe, FrontDoorResult result, Instant now) {
        ProbeFailureStreak next = ProbeFailureStreak.of(
                probe,
                result,
                path.isFrontPage(probe) || successes.isFailure(path, probe, result, clients.total()),
                now);
        failure = failure == null ? next : failure.then(next);
        good = null;
        schedule.startOver();
        boolean meetsAccessControl = !probe.isDirect()
                && (path.is(Trait.ONLY_IN_DOUBT) || !probe.terms().awake().isEmpty());
        schedule.sendAt(failure.real() || !meetsAccessControl ? now.plus(failure.pause()) : Instant.MAX);
        if (!probe.terms().authServers().isEmpty()) {
            schedule.continueAs(ProbeTrigger.CHANGE);
        }
        if (schedule.round() == ProbeTrigger.EXPLAIN) {
            graceEnd = Instant.MIN;
        }
    }

    /** Returns true if the evidence cannot change by time alone. */
    boolean isAtRest(Instant now) {
        return !schedule.awaitsResponse(now.plus(GRACE))
                && errors.isEmpty()
                && graceEnd.equals(Instant.MIN)
                && (shown.result() != Result.PENDING || path.isIdle());
    }

    PathObservation observation(Instant now) {
        if (settled && isUndisturbed()) {
            return shown;
        }
        PathHealthEvaluator evaluator =
                new PathHealthEvaluator(path, clients, successes, schedule, shown, changed, now);
        PathObservation probed = ofRequests(evaluator);
        if (evaluator.areClientsLost(failure, errors, reached)) {
            clients.giveUp();
        }
        PathObservation found = evaluator.withClients(probed, errors, failure != null);
        if (found.result() != Result.PENDING || !now.isBefore(graceEnd)) {
            shown = found;
            graceEnd = Instant.MIN;
        }
        settled = found.result().passes() && isUndisturbed();
        return shown;
    }

    /** A port's bytes are counted beside this object, so a port is always judged anew. */
    private boolean isUndisturbed() {
        return failure == null && errors.isEmpty() && !schedule.areOpen() && !path.isPort();
    }

    private PathObservation ofRequests(PathHealthEvaluator evaluator) {
        if (failure != null && evaluator.isUnlikeClients(failure)) {
            dropRequest(failure);
            return evaluator.servedClients();
        }
        if (failure == null) {
            return pageless ? evaluator.servedClients() : evaluator.ofResponse(good);
        }
        PathObservation seen = evaluator.ofFailure(failure);
        return isOfMiddleware(failure) ? FailedProbeRemedies.ofMiddleware(path, seen) : seen;
    }

    /** Traefik answers 502 to 504 if it cannot reach the container, so these say nothing of a middleware. */
    private boolean isOfMiddleware(ProbeFailureStreak streak) {
        return streak.real()
                && reached
                && !path.reachesApplication(streak.probe())
                && !path.application().accessControl().deciding().isEmpty()
                && Set.of(HTTP_FORBIDDEN, HTTP_INTERNAL_ERROR)
                        .contains(streak.probeResult().status());
    }

    /** The clients are the evidence until they fail or the request path changes. */
    private void dropRequest(ProbeFailureStreak streak) {
        failure = null;
        schedule.continueAs(ProbeTrigger.REST);
        if (path.isFrontPage(streak.probe())) {
            schedule.sendAt(streak.last());
        } else {
            successes.forget();
            pageless = true;
            schedule.sendNoMore();
        }
    }
}
