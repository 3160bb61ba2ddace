package org.bolabaden.outrider.report.frontdoor;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.apply.haproxy.HaproxyFrontends;
import org.bolabaden.outrider.report.frontdoor.VisitAnswer.Kind;
import org.bolabaden.outrider.report.frontdoor.Way.Trait;
import org.bolabaden.outrider.report.verdict.Facts;
import org.bolabaden.outrider.report.verdict.WayEvidence;
import org.bolabaden.outrider.report.verdict.WayEvidence.Result;
import org.bolabaden.outrider.support.cause.VisitorStep;
import org.bolabaden.outrider.support.time.Backoff;
import org.jspecify.annotations.Nullable;

/**
 * Decides when one way gets a request, and what its answers show. Time is an argument. Not thread-safe.
 *
 * <p>A way gets a request when it is new, when it has changed, and when its visitors fail. A failed request is repeated until it is
 * answered. Otherwise there is none.
 */
final class WayRecord {

    // Traefik loads a changed file after up to 2 s. The wait also keeps the request out of a failover.
    private static final Duration SETTLING = Duration.ofSeconds(3);
    // The last answer counts for this long after the next request is due, so that a harmless change shows nowhere.
    private static final Duration GRACE = Duration.ofSeconds(6);
    // A failure counts after this time, in which the checks and the finders can give the better cause.
    private static final Duration LASTING = Duration.ofSeconds(5);
    // Visitors who were served speak against a failure for this long.
    private static final Duration REMEMBERED = Duration.ofMinutes(10);
    private static final Backoff WHILE_FAILING = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(3));
    private static final Backoff WHILE_UNCONNECTED = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(30));
    // An application may refuse the request for good, and must not be pestered.
    private static final Backoff WHILE_UNCLEAR = new Backoff(Duration.ofSeconds(15), Duration.ofHours(1));

    private final FailingClients clients = new FailingClients();
    private Way way;
    private Instant changed;
    private Instant due = Instant.MAX;
    private Instant graceEnd = Instant.MIN;
    private Instant badSince = Instant.MAX;
    private Instant answeredAt = Instant.MIN;
    private Instant servedAt = Instant.MIN;
    private VisitorCounts counts = VisitorCounts.NONE;
    private int failures;
    private boolean underWay;
    private boolean outdated;
    private boolean suspected;
    private boolean failsBesideVisitors;
    private boolean hadPage;
    private boolean stopsShort;
    private @Nullable Exchange last;
    private Optional<OwnVisit> proven = Optional.empty();
    private WayEvidence shown;

    private record Exchange(OwnVisit visit, VisitAnswer answer) {}

    WayRecord(Way way, Instant now) {
        this.way = way;
        this.changed = now;
        this.shown = way.known();
        askAgain(now);
    }

    Way way() {
        return way;
    }

    /** Takes the way as it is now. A failure stands until a request shows its end. */
    void follow(Way next, Instant now) {
        boolean same = next.equals(way);
        hadPage &= next.visit().isEmpty() || next.visit().map(OwnVisit::path).equals(proven.map(OwnVisit::path));
        way = next;
        if (same) {
            return;
        }
        changed = now;
        clients.forget();
        outdated = underWay;
        servedAt = Instant.MIN;
        if (visit().isEmpty() || !shown.result().fails()) {
            forgetFailures();
            last = null;
        }
        askAgain(shown.result().passes() ? now.plus(SETTLING) : now);
    }

    private void forgetFailures() {
        failures = 0;
        badSince = Instant.MAX;
    }

    private void askAgain(Instant at) {
        boolean asks = visit().isPresent() && (suspected || !way.is(Trait.ONLY_IN_DOUBT));
        due = asks ? Collections.min(List.of(due, at)) : Instant.MAX;
        if (shown.result().passes() && graceEnd.equals(Instant.MIN)) {
            graceEnd = at.plus(GRACE);
        }
    }

    /** The clients of a hand-written HAProxy still come where it used to answer, whatever its file says now. */
    private Optional<OwnVisit> visit() {
        return way.is(Trait.HAND_WRITTEN) && !way.isIdle() ? proven.or(way::visit) : way.visit();
    }

    /** Takes the proxy's counters, and returns true if they have changed. */
    boolean count(VisitorCounts total, Instant now) {
        if (total.equals(counts)) {
            return false;
        }
        VisitorCounts grown = total.since(counts);
        counts = total;
        if (!way.isPort()) {
            clients.count(grown, now);
        }
        // The counters are seconds old, and may at first still show visitors from before the failure.
        if (grown.served() > grown.failed() && now.minus(LASTING).isAfter(badSince)) {
            servedAt = now;
        } else if (grown.served() == 0 && grown.failed() > 2) {
            servedAt = Instant.MIN;
        }
        if (grown.failed() * 3 > grown.served() && failures == 0 && !underWay && visit().isPresent()) {
            suspected = true;
            last = null;
            askAgain(Collections.max(List.of(now, answeredAt.plus(LASTING))));
        }
        return true;
    }

    /** Takes the bytes that HAProxy has carried for a port. */
    void carry(HaproxyFrontends.Bytes total, Instant now) {
        clients.carry(total, now);
    }

    boolean isDue(Instant now) {
        return !underWay && !now.isBefore(due);
    }

    /** Returns true if the failure is in the verdict, and nothing on the way has changed since the last request. */
    boolean isKnownToFail() {
        return failures > 0 && shown.result().fails() && answeredAt.isAfter(changed);
    }

    Instant answeredAt() {
        return answeredAt;
    }

    /** Returns the request that is due, whose answer must be given to {@link #take}. */
    Optional<OwnVisit> next(Instant now) {
        if (!isDue(now)) {
            return Optional.empty();
        }
        due = Instant.MAX;
        underWay = visit().isPresent();
        return visit().map(visit -> suspected ? visit.ifOpen(List.of()) : visit);
    }

    void take(OwnVisit visit, VisitAnswer received, Instant now) {
        underWay = false;
        if (outdated) {
            outdated = false;
            return;
        }
        // Many applications have no front page. But a page that was there does not go, and a login does not answer so.
        VisitAnswer answer =
                received.status() == 404 && (hadPage || !visit.awake().isEmpty()) ? received.doubted() : received;
        hadPage |= answer.kind() == Kind.ANSWERED && answer.status() != 404;
        boolean again = last != null && last.answer().kind() == answer.kind();
        last = new Exchange(visit, answer);
        answeredAt = now;
        stopsShort = answer.mayComeFromBeforeTheApplication();
        if (failures > 0) {
            // The proxy has counted Outrider's failed requests too.
            clients.forget();
        }
        if (answer.isGood() || (way.is(Trait.DIRECT) && answer.kind() != Kind.REFUSED)) {
            forgetFailures();
            suspected = false;
            servedAt = Instant.MIN;
            return;
        }
        badSince = failures == 0 ? now : badSince;
        failures = again ? failures + 1 : 1;
        failsBesideVisitors = servesVisitors(answer, now);
        if (isFailure(visit, answer)) {
            due = now.plus(failsBesideVisitors ? WHILE_UNCLEAR.first() : WHILE_FAILING.after(failures));
        } else if (!way.is(Trait.ONLY_IN_DOUBT) && visit.awake().isEmpty()) {
            boolean costsNothing = answer.hadNoConnection() || (answer.kind() != Kind.UNCLEAR && failures < 3);
            due = now.plus(
                    (costsNothing ? WHILE_UNCONNECTED : WHILE_UNCLEAR).after(costsNothing ? failures : failures - 2));
        }
    }

    /** An address at which the proxy has never answered may not be the proxy's, as in a container with a network of its own. */
    private boolean isFailure(OwnVisit visit, VisitAnswer answer) {
        boolean worked = proven.filter(earlier -> earlier.address().equals(visit.address()))
                .isPresent();
        return switch (answer.kind()) {
            case FAILED -> worked || !way.is(Trait.UNSURE);
            case REFUSED -> worked || way.is(Trait.DIRECT);
            case SILENT, UNREACHABLE -> worked;
            // The comparison of visitors' results judges an application's own 5xx.
            case UNCLEAR ->
                worked
                        && (answer.status() == 404
                                ? way.is(Trait.HAND_WRITTEN) && counts.served() == 0
                                : suspected && answer.status() < 500);
            case ANSWERED, NOT_SENT -> false;
        };
    }

    /** HAProxy's counters take all but errors for served, so they say nothing against other failures. */
    private boolean servesVisitors(VisitAnswer answer, Instant now) {
        boolean telling = !way.proxy().equals(Facts.HAPROXY)
                || answer.hadNoConnection()
                || answer.status() >= 500
                || (proven.isEmpty() && answer.kind() == Kind.UNCLEAR && counts.served() > failures);
        return telling && servedAt.isAfter(now.minus(REMEMBERED));
    }

    /** Returns true if the evidence cannot change by time alone. */
    boolean isAtRest() {
        return due.equals(Instant.MAX)
                && !underWay
                && shown.result() != Result.PARTLY_FAILED
                && graceEnd.equals(Instant.MIN)
                && (shown.result() != Result.PENDING || way.isIdle());
    }

    WayEvidence evidence(Instant now) {
        WayEvidence found = last == null ? withoutAnswer(now) : ofAnswer(last.visit(), last.answer(), now);
        if (stopsShort && clients.keepFailing(now)) {
            found = failingClients();
        }
        if (found.result() != Result.PENDING || !now.isBefore(graceEnd)) {
            shown = found;
            graceEnd = Instant.MIN;
        }
        return shown;
    }

    private WayEvidence withoutAnswer(Instant now) {
        WayEvidence known = way.known();
        if (visit().isPresent()) {
            return way.is(Trait.ONLY_IN_DOUBT) && !suspected
                    ? plain(Result.SPARED, "it gets a request only when visitors fail")
                    : pending();
        }
        if (known.result() == Result.UNVERIFIED && counts.served() > 0 && way.is(Trait.HAND_WRITTEN)) {
            return servedVisitors();
        }
        if (known.result() != Result.FAILED) {
            return known;
        }
        if (now.isBefore(changed.plus(LASTING))) {
            return pending();
        }
        return way.is(Trait.UNSURE) && proven.isEmpty()
                ? known.with(Result.UNVERIFIED, known.step(), known.seen(), known.next())
                : known;
    }

    private WayEvidence ofAnswer(OwnVisit visit, VisitAnswer answer, Instant now) {
        if (failures == 0) {
            return ofGoodAnswer(visit, answer, now);
        }
        boolean served = isFailure(visit, answer) ? failsBesideVisitors : servesVisitors(answer, now);
        if (served && (way.is(Trait.HAND_WRITTEN) || !isFailure(visit, answer))) {
            // The request is unlike those of the visitors, who are the evidence until they fail or the way changes.
            proven = Optional.empty();
            hadPage = false;
            suspected = false;
            forgetFailures();
            due = Instant.MAX;
            last = new Exchange(visit, VisitAnswer.without(Kind.NOT_SENT, "is not needed, since visitors are served"));
            return servedVisitors();
        }
        VisitorStep step =
                answer.hadNoConnection() && !way.is(Trait.DIRECT) ? VisitorStep.ROUTER : VisitorStep.CONTAINER;
        String seen = visit + " " + answer.words();
        WayEvidence known = way.known().shownBy(answer.status() == 0 ? "" : visit.curl());
        if (!isFailure(visit, answer)) {
            return known.with(Result.UNVERIFIED, step, seen, VisitRemedies.toVerify(way, answer));
        }
        return answeredAt.isBefore(badSince.plus(LASTING))
                ? pending()
                : known.with(served ? Result.PARTLY_FAILED : Result.FAILED, step, seen, VisitRemedies.ofFailure(way));
    }

    private WayEvidence ofGoodAnswer(OwnVisit visit, VisitAnswer answer, Instant now) {
        String seen = visit + " " + answer.words();
        if (answer.kind() != Kind.ANSWERED) {
            return plain(Result.SPARED, seen);
        }
        boolean byLogin = answer.status() == 401 || answer.status() == 403;
        if (way.is(Trait.HAND_WRITTEN) && counts.served() == 0 && !byLogin) {
            boolean lost = proven.isPresent() && answer.status() / 100 != 3;
            return now.isBefore(answeredAt.plus(LASTING))
                    ? pending()
                    : way.known()
                            .with(
                                    lost ? Result.FAILED : Result.UNVERIFIED,
                                    VisitorStep.ROUTER,
                                    seen + ", but the service's backend in HAProxy has had no request",
                                    lost ? VisitRemedies.ofFailure(way) : VisitRemedies.toVerify(way, answer));
        }
        proven = Optional.of(visit);
        return plain(Result.ANSWERED, seen);
    }

    private WayEvidence failingClients() {
        String seen = way.isPort()
                ? "the server takes connections, but one client after the other sends data and gets none back"
                : "a login or a redirect answers, but the requests that get past it fail or are given up, and none is served";
        return way.known()
                .with(
                        Result.PARTLY_FAILED,
                        VisitorStep.CONTAINER,
                        seen,
                        "Check that the application still answers, and read its log.");
    }

    private WayEvidence servedVisitors() {
        return plain(Result.ANSWERED, "visitors are served");
    }

    private WayEvidence pending() {
        return plain(Result.PENDING, "no request has been answered since the last change");
    }

    private WayEvidence plain(Result result, String seen) {
        return way.known().with(result, VisitorStep.ROUTER, seen, "");
    }
}
