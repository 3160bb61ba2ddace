package org.bolabaden.outrider.features.frontdoor.checks;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.features.frontdoor.checks.FrontDoorResult.Kind;
import org.jspecify.annotations.Nullable;

/**
 * The probes of one request path: which is due, which is under way, and why they are sent. Time is an argument. Not
 * thread-safe.
 */
final class PathProbeSchedule {
    private static final Duration BETWEEN_AUTH_PROBES = Duration.ofMinutes(1);

    private final Deque<FrontDoorProbe> unsent = new ArrayDeque<>();
    private Http401Streak unauthorized = Http401Streak.NONE;
    private ProbeTrigger round = ProbeTrigger.CHANGE;
    private Instant due = Instant.MAX;
    private Instant answeredAt = Instant.MIN;
    private Instant authProbedAt = Instant.MIN;
    private @Nullable FrontDoorProbe underWay;
    private boolean outdated;

    ProbeTrigger round() {
        return round;
    }

    void continueAs(ProbeTrigger next) {
        round = next;
    }

    Instant answeredAt() {
        return answeredAt;
    }

    /** Has the round begin by that time, unless a request is under way whose response will count. */
    void begin(ProbeTrigger next, Instant at) {
        round = next;
        due = underWay != null && !outdated ? due : Collections.min(List.of(due, at));
    }

    void sendAt(Instant time) {
        due = time;
    }

    void sendNoMore() {
        due = Instant.MAX;
    }

    /** Drops the rest of the round, so that the next request is its first again. */
    void startOver() {
        unsent.clear();
    }

    /** Starts over, and ignores the response to the request that is under way. */
    void outdate() {
        outdated = underWay != null;
        startOver();
    }

    Http401Streak unauthorized() {
        return unauthorized;
    }

    void countUnauthorized(RequestPath path, FrontDoorProbe probe, FrontDoorResult result) {
        unauthorized = unauthorized.after(path, probe, result);
    }

    boolean mayProbeAuth(Instant now) {
        return now.isAfter(authProbedAt.plus(BETWEEN_AUTH_PROBES));
    }

    boolean isDue(Instant now) {
        return underWay == null && !now.isBefore(due);
    }

    /** Returns true while a request is under way, or should be by that time. */
    boolean awaitsResponse(Instant time) {
        return underWay != null || isDue(time);
    }

    /** Returns true while a request is under way, or is planned for any time. */
    boolean areOpen() {
        return underWay != null || !due.equals(Instant.MAX);
    }

    boolean isRoundUnfinished() {
        return !unsent.isEmpty();
    }

    /** Takes the round's next request, or the first of those if the round begins. */
    Optional<FrontDoorProbe> send(List<FrontDoorProbe> ofRound) {
        due = Instant.MAX;
        if (unsent.isEmpty()) {
            unsent.addAll(ofRound);
        }
        underWay = unsent.poll();
        return Optional.ofNullable(underWay);
    }

    /** Returns the request that is under way, unless the request path has changed since it was sent. */
    Optional<FrontDoorProbe> underWay() {
        return Optional.ofNullable(underWay).filter(_ -> !outdated);
    }

    /** Ends the request that is under way, and returns it if its response counts. */
    Optional<FrontDoorProbe> answered(FrontDoorResult result, Instant now) {
        Optional<FrontDoorProbe> sent = underWay();
        underWay = null;
        outdated = false;
        sent.ifPresent(probe -> {
            answeredAt = now;
            if (round.isOfClients() && !probe.isDirect() && result.kind() != Kind.NOT_SENT) {
                authProbedAt = now;
            }
        });
        return sent;
    }
}
