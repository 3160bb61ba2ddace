package org.bolabaden.outrider.report.frontdoor;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.health.outliers.VisitorErrors;
import org.bolabaden.outrider.report.frontdoor.VisitAnswer.Kind;
import org.bolabaden.outrider.report.frontdoor.Way.Trait;
import org.bolabaden.outrider.report.verdict.Facts;
import org.bolabaden.outrider.report.verdict.WayEvidence;
import org.bolabaden.outrider.report.verdict.WayEvidence.Result;
import org.bolabaden.outrider.support.cause.VisitorStep;
import org.jspecify.annotations.Nullable;

/**
 * The one record of evidence for a way: Outrider's own requests, and what its visitors get. Time is an argument. Not thread-safe.
 *
 * <p>A way is asked for each {@link Round reason}, and a failed request is repeated until it is answered. The way has failed if a request
 * that {@linkplain WorkedRequests has worked} keeps failing and no visitors are served. If only one of the two fails, it has errors. Where
 * no request reaches the application, its visitors decide alone. Only an answer ends a failure.
 */
final class WayRecord {
    // Traefik loads a changed file after up to 2 s. The wait also keeps the request out of a failover.
    private static final Duration SETTLING = Duration.ofSeconds(3);
    // The last answer counts for this long after the next request is due, so that a harmless change shows nowhere.
    private static final Duration GRACE = Duration.ofSeconds(6);
    // A failure counts after this time, in which the checks and the finders can give the better cause.
    private static final Duration LASTING = Duration.ofSeconds(5);
    // A failure that no visitor has met may be a nightly job's, or a disk's that spins up.
    private static final Duration LASTING_UNMET = Duration.ofSeconds(20);
    // Visitors who were served speak against a failure for this long.
    private static final Duration REMEMBERED = Duration.ofMinutes(10);
    // The measured errors of a site may be this old.
    private static final Duration OLDEST_ERRORS = Duration.ofSeconds(40);
    private static final Duration BETWEEN_LOGINS = Duration.ofMinutes(1);
    private static final Duration PROMPT = Duration.ofMillis(1_500);
    // One crawler's robots.txt ends no outage, and one client's failure makes none.
    private static final int SOME = 3;
    // The other nodes' first requests look like visitors here.
    private static final int MANY = 15;

    private final Visitors visitors = new Visitors();
    private final WorkedRequests worked = new WorkedRequests();
    private final Deque<OwnVisit> unsent = new ArrayDeque<>();
    // Where each request's redirects have led. Asking there spares the application all but one request.
    private final Map<OwnVisit, OwnVisit> landings = new HashMap<>();
    private Way way;
    private Round round = Round.CHANGE;
    private Instant changed;
    private Instant due = Instant.MAX;
    private Instant graceEnd = Instant.MIN;
    private Instant answeredAt = Instant.MIN;
    // When the proxy last counted errors that are explained: an own request's, or those of a time without a backend.
    private Instant explainedAt = Instant.MIN;
    private Instant loginAskedAt = Instant.MIN;
    private boolean outdated;
    private boolean reached;
    private boolean pageless;
    private Optional<VisitorErrors> errors = Optional.empty();
    private @Nullable OwnVisit underWay;
    private @Nullable Exchange good;
    private @Nullable Failure failure;
    private WayEvidence shown;

    private record Exchange(OwnVisit visit, VisitAnswer answer) {}

    WayRecord(Way way, Instant now) {
        this.way = way;
        this.changed = now;
        this.shown = way.known();
        ask(Round.CHANGE, now, GRACE);
    }

    Way way() {
        return way;
    }

    Visitors visitors() {
        return visitors;
    }

    WorkedRequests worked() {
        return worked;
    }

    Instant answeredAt() {
        return answeredAt;
    }

    /** Takes the way as it is now. A failure stands until a request shows its end. */
    void follow(Way next, Instant now) {
        if (next.equals(way)) {
            return;
        }
        if (way.is(Trait.SHIELDED) && !next.is(Trait.SHIELDED) && next.is(Trait.OWN_CONTAINER)) {
            worked.forget();
        }
        explainedAt = way.isIdle() && worked.any() ? now : explainedAt;
        way = next;
        changed = now;
        outdated = underWay != null;
        pageless = false;
        good = null;
        due = way.isIdle() ? Instant.MAX : due;
        unsent.clear();
        landings.clear();
        visitors.forgetFailures();
        if (shown.result() != Result.FAILED || requests(round, now).isEmpty()) {
            failure = null;
            round = Round.CHANGE;
        }
        ask(Round.CHANGE, shown.result().passes() ? now.plus(SETTLING) : now, GRACE);
    }

    /** Has the way asked. The last answer counts for the grace after that time. */
    private void ask(Round reason, Instant at, Duration grace) {
        Round next = Collections.max(List.of(round, reason));
        if (shown.result().passes() && graceEnd.equals(Instant.MIN)) {
            graceEnd = at.plus(grace);
        }
        if (!requests(next, at).isEmpty()) {
            round = next;
            good = null;
            due = underWay != null && !outdated ? due : Collections.min(List.of(due, at));
        }
    }

    private List<OwnVisit> requests(Round reason, Instant now) {
        // The clients of a hand-written HAProxy still come where it used to answer, whatever its file says now.
        Optional<OwnVisit> atProxy =
                way.is(Trait.HAND_WRITTEN) ? worked.atProxy().or(way::visit) : way.visit();
        boolean throughLogin =
                !way.is(Trait.SHIELDED) || failure != null || now.isAfter(loginAskedAt.plus(BETWEEN_LOGINS));
        return way.isIdle() ? List.of() : reason.requests(way, atProxy, throughLogin);
    }

    /** Returns true if the way has a request that has worked, and has shown no sign of life since that time. */
    boolean isQuietSince(Instant time) {
        return good != null
                && !pageless
                && !isAsking()
                && !answeredAt.isAfter(time)
                && !visitors.servedAt().isAfter(time)
                && !requests(Round.REST, time).isEmpty();
    }

    /** Repeats the request that has worked. Its last answer counts meanwhile. */
    void repeat(Instant now) {
        due = now;
    }

    /** Asks at once for an operator, unless an answer has just come. */
    void askNow(Instant now) {
        if (!way.isPort() && !pageless && now.isAfter(answeredAt.plus(PROMPT))) {
            ask(Round.EXPLAIN, now, PROMPT);
        }
    }

    /** Takes the proxy's counters, and returns true if they have changed. */
    boolean count(VisitorCounts total, Instant now) {
        if (total.equals(visitors.total())) {
            return false;
        }
        VisitorCounts grown = visitors.read(total, now);
        if (grown.equals(VisitorCounts.NONE) || way.isIdle()) {
            return true;
        }
        if (!way.isPort()) {
            visitors.count(grown, now);
        }
        if (failure == null) {
            if (grown.failed() * 3 > grown.served()) {
                doubt(Round.DOUBT, now);
            }
        } else if (grown.served() > grown.failed() && now.minus(LASTING).isAfter(failure.first())) {
            // The counters are seconds old, and may at first still show visitors from before the failure.
            failure = failure.beside(failure.served() + grown.served());
        } else if (visitors.keepFailing(SOME, now)) {
            failure = failure.beside(0);
        }
        return true;
    }

    /** Takes the errors that were measured for the whole site. They count unless they may all be explained. */
    void measure(Optional<VisitorErrors> measured, Instant now) {
        errors = measured.filter(
                _ -> !way.isIdle() && (haveVisitorsFailed(now) || now.isAfter(explainedAt.plus(OLDEST_ERRORS))));
        if (errors.isPresent() && failure == null) {
            doubt(errors.get().most() ? Round.SECOND_OPINION : Round.DOUBT, now);
        }
    }

    /** The first readings after a change still show the time before it. */
    private boolean haveVisitorsFailed(Instant now) {
        return visitors.failedWithin(
                Collections.min(List.of(OLDEST_ERRORS, Duration.between(changed.plus(LASTING), now))), now);
    }

    private void doubt(Round reason, Instant now) {
        if (!pageless || visitors.keepFailing(SOME, now)) {
            ask(reason, Collections.max(List.of(now, answeredAt.plus(LASTING))), GRACE);
        }
    }

    boolean isDue(Instant now) {
        return underWay == null && !now.isBefore(due);
    }

    /** Returns true while a request is under way, or should be. */
    boolean awaitsAnswer(Instant now) {
        return underWay != null || isDue(now);
    }

    private boolean isAsking() {
        return underWay != null || !due.equals(Instant.MAX);
    }

    /** Returns when a request that has worked began to fail; empty if none fails. */
    Optional<Instant> failingSince() {
        return Optional.ofNullable(failure).filter(Failure::real).map(Failure::first);
    }

    /** Returns true if the failure is in the verdict, and nothing on the way has changed since the last request. */
    boolean isKnownToFail() {
        return failure != null && unsent.isEmpty() && shown.result() == Result.FAILED && answeredAt.isAfter(changed);
    }

    /** Returns the request that is due, whose answer must be given to {@link #take}. */
    Optional<OwnVisit> next(Instant now) {
        if (!isDue(now)) {
            return Optional.empty();
        }
        due = Instant.MAX;
        if (unsent.isEmpty()) {
            unsent.addAll(requests(round, now));
        }
        underWay = unsent.poll();
        return Optional.ofNullable(underWay)
                .map(visit -> round == Round.REST ? landings.getOrDefault(visit, visit) : visit);
    }

    /** Takes the answer to the request that {@link #next} has returned. */
    void take(VisitAnswer received, Instant now) {
        OwnVisit visit = underWay;
        underWay = null;
        if (visit == null || outdated) {
            outdated = false;
            return;
        }
        answeredAt = now;
        explainedAt = received.isGood() || visit.isDirect() ? explainedAt : now;
        loginAskedAt =
                round.isOfVisitors() && !visit.isDirect() && received.kind() != Kind.NOT_SENT ? now : loginAskedAt;
        VisitAnswer answer = worked.weigh(way, visit, received);
        if (isFrontPage(visit) ? answer.isServerError() : !answer.isGood()) {
            fail(visit, answer, now);
        } else {
            pass(visit, answer, now);
        }
    }

    private boolean isFrontPage(OwnVisit visit) {
        return way.application().frontPage().equals(Optional.of(visit));
    }

    private void pass(OwnVisit visit, VisitAnswer answer, Instant now) {
        boolean answered = answer.kind() == Kind.ANSWERED;
        if (!isFrontPage(visit)) {
            good = answered || good == null ? new Exchange(visit, answer) : good;
            reached = (visit.isDirect() || !way.is(Trait.SHIELDED)) ? answered : reached;
            answer.followed().forEach(page -> landings.put(visit, page));
            if (answered && !way.is(Trait.HAND_WRITTEN)) {
                worked.add(visit, answer);
            }
        }
        if (!unsent.isEmpty()) {
            due = now;
            return;
        }
        if (failure != null || (reached && !way.isPort() && visitors.areLost())) {
            visitors.forgetFailures();
            errors = Optional.empty();
        }
        worked.down(false);
        failure = null;
        pageless = false;
        round = Round.REST;
    }

    private void fail(OwnVisit visit, VisitAnswer answer, Instant now) {
        Failure next = Failure.of(
                visit, answer, isFrontPage(visit) || worked.isFailure(way, visit, answer, visitors.total()), now);
        failure = failure == null ? next : failure.then(next);
        good = null;
        unsent.clear();
        landings.clear();
        boolean meetsGuard = !visit.isDirect()
                && (way.is(Trait.ONLY_IN_DOUBT) || !visit.terms().awake().isEmpty());
        due = failure.real() || !meetsGuard ? now.plus(failure.pause()) : Instant.MAX;
        if (!visit.terms().logins().isEmpty()) {
            round = Round.CHANGE;
        }
        if (round == Round.EXPLAIN) {
            graceEnd = Instant.MIN;
        }
    }

    /** Returns true if the evidence cannot change by time alone. */
    boolean isAtRest(Instant now) {
        return underWay == null
                && due.isAfter(now.plus(GRACE))
                && errors.isEmpty()
                && graceEnd.equals(Instant.MIN)
                && (shown.result() != Result.PENDING || way.isIdle());
    }

    WayEvidence evidence(Instant now) {
        WayEvidence found = withVisitors(failure != null ? ofFailure(failure, now) : ofAnswer(now), now);
        if (found.result() != Result.PENDING || !now.isBefore(graceEnd)) {
            shown = found;
            graceEnd = Instant.MIN;
        }
        return shown;
    }

    private WayEvidence withVisitors(WayEvidence asked, Instant now) {
        if (areVisitorsTheOnlyEvidence() && visitors.keepFailing(failure == null ? SOME : MANY, now)) {
            visitors.giveUp();
        }
        if (asked.result() == Result.FAILED) {
            return errors.isPresent() || visitors.keepFailing(SOME, now) || shown.metByVisitors() ? asked.met() : asked;
        }
        if (visitors.areLost()) {
            return VisitRemedies.ofLostVisitors(way);
        }
        return errors.filter(measured -> measured.answered() && failure == null)
                .map(measured -> VisitRemedies.ofErrors(way, measured))
                .orElse(asked);
    }

    /** The kernel takes a connection for a frozen server, and a login answers for a dead application. */
    private boolean areVisitorsTheOnlyEvidence() {
        if (failure != null) {
            return !failure.real()
                    && failure.answer().isServerError()
                    && !(way.is(Trait.UNSURE) && way.proxy().equals(Facts.TRAEFIK));
        }
        if (way.is(Trait.NEVER_ASKED)) {
            return errors.filter(VisitorErrors::answered).isPresent();
        }
        return way.isPort() || (way.is(Trait.SHIELDED) && !reached && answeredAt.isAfter(changed));
    }

    private WayEvidence ofFailure(Failure failing, Instant now) {
        boolean once = !failing.real() || way.is(Trait.HAND_WRITTEN) || !worked.include(failing.visit());
        if (servesVisitors(failing, once ? 1 : SOME, now)) {
            return once ? dropRequest(failing) : failing.evidence(way, Result.ERRORS);
        }
        if (!failing.real()) {
            return failing.evidence(way, Result.UNVERIFIED);
        }
        boolean met = visitors.keepFailing(SOME, now);
        boolean unmet = (round == Round.REST && !met) || visitors.wereServedAfter(failing.first());
        if (shown.result() == Result.FAILED
                || worked.wasDown()
                || failing.hasLasted(unmet ? LASTING_UNMET : LASTING)
                || hangsForAll(failing, now)) {
            worked.down(true);
            return failing.evidence(way, Result.FAILED);
        }
        return failing.evidence(way, Result.PENDING);
    }

    /** A visitor who has given up has waited long already, so one more request without an answer is enough. */
    private boolean hangsForAll(Failure failing, Instant now) {
        return failing.answer().kind() == Kind.SILENT
                && visitors.failedWithin(LASTING_UNMET, now)
                && visitors.servedAt().isBefore(now.minus(LASTING_UNMET));
    }

    /** HAProxy's counters take all but errors for served, so they say nothing against other failures. Traefik's count the checks of a route. */
    private boolean servesVisitors(Failure failing, int enough, Instant now) {
        VisitAnswer answer = failing.answer();
        boolean telling = way.proxy().equals(Facts.HAPROXY)
                ? answer.hadNoConnection() || answer.status() >= 500 || (!worked.any() && answer.kind() == Kind.UNCLEAR)
                : !isFrontPage(failing.visit()) || failing.visit().isDirect();
        return telling
                && failing.served() >= enough
                && (way.isPort() || visitors.servedAt().isAfter(now.minus(REMEMBERED)));
    }

    /** The request is unlike those of the visitors, who are the evidence until they fail or the way changes. */
    private WayEvidence dropRequest(Failure failing) {
        failure = null;
        round = Round.REST;
        if (isFrontPage(failing.visit())) {
            due = failing.last();
        } else {
            worked.forget();
            pageless = true;
            due = Instant.MAX;
        }
        return servedVisitors();
    }

    private WayEvidence ofAnswer(Instant now) {
        if (pageless) {
            return servedVisitors();
        }
        if (good == null || (isAsking() && round != Round.REST)) {
            return withoutAnswer(now);
        }
        String seen = good.visit() + " " + good.answer().words();
        if (good.answer().kind() != Kind.ANSWERED) {
            return plain(Result.SPARED, seen);
        }
        return way.is(Trait.HAND_WRITTEN) ? ofHandWritten(good, seen, now) : plain(Result.ANSWERED, seen);
    }

    private WayEvidence ofHandWritten(Exchange last, String seen, Instant now) {
        int status = last.answer().status();
        if (visitors.total().served() > 0 || status == 401 || status == 403) {
            worked.add(last.visit(), last.answer());
            return plain(Result.ANSWERED, seen);
        }
        boolean lost = worked.any() && status / 100 != 3;
        return now.isBefore(answeredAt.plus(LASTING)) && shown.result() != Result.FAILED
                ? pending()
                : way.known()
                        .with(
                                lost ? Result.FAILED : Result.UNVERIFIED,
                                VisitorStep.ROUTER,
                                seen + ", but the service's backend in HAProxy has had no request",
                                lost ? VisitRemedies.ofFailure(way) : VisitRemedies.toVerify(way, last.answer()));
    }

    private WayEvidence withoutAnswer(Instant now) {
        WayEvidence known = way.known();
        if (isAsking() && known.result() != Result.FAILED && known.result() != Result.UNVERIFIED && !way.isIdle()) {
            return shown.result() == Result.FAILED ? shown : pending();
        }
        if (way.visit().isPresent()) {
            return plain(Result.SPARED, "it gets a request only when visitors fail");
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

    private WayEvidence servedVisitors() {
        return plain(Result.ANSWERED, "visitors are served");
    }

    private WayEvidence pending() {
        return way.known()
                .with(Result.PENDING, VisitorStep.CONTAINER, "the last request has not been answered yet", "");
    }

    private WayEvidence plain(Result result, String seen) {
        return way.known().with(result, VisitorStep.ROUTER, seen, "");
    }
}
