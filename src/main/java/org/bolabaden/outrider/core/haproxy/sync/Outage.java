package org.bolabaden.outrider.core.haproxy.sync;

import java.time.Duration;
import java.util.Optional;
import org.bolabaden.outrider.core.haproxy.desired.DesiredState;
import org.bolabaden.outrider.core.haproxy.desired.HealthCheckTypeDetector;
import org.bolabaden.outrider.core.haproxy.socket.ProxyStats;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.core.health.followed.HaproxyCheckTiming;
import org.bolabaden.outrider.core.plan.ServerStateChangeOptions.Order;

/**
 * The outage of a server that was up in HAProxy when Outrider took it out. Every other server returns by HAProxy's
 * {@code rise}. This one returns at once if HAProxy alone would have kept it: otherwise quick restarts in a row would
 * leave a whole pool waiting for its rise.
 *
 * <p>HAProxy counts no failures of a server that is marked down, so the outage's length stands in for that count. In
 * doubt the server waits, unless its pool has no other, not even a backup. Immutable.
 *
 * @param mark empty until a reading has shown our last mark
 * @param over whether the server may be marked up now
 */
record Outage(Start start, Course course, Optional<Mark> mark, boolean over) {
    // Outrider's own checks see the end of an outage up to this much later.
    private static final Duration LAG = Duration.ofSeconds(2);
    // HAProxy tells the age of a state in whole seconds.
    private static final Duration ROUNDING = Duration.ofMillis(1_500);

    /**
     * How it began.
     *
     * @param check HAProxy's check of the server, which the socket no longer shows once it is disabled
     * @param counted how many failures HAProxy had counted
     */
    record Start(Optional<HaproxyCheckTiming> check, long counted, long nanos) {}

    /**
     * How it has gone on.
     *
     * @param until when it was last known to last
     * @param unwanted whether the last plan had the server out
     * @param failed whether HAProxy's check was seen to fail
     */
    record Course(long until, boolean unwanted, boolean failed) {
        Course seen(boolean out, boolean failing, long nanos) {
            return new Course(unwanted || out || failing ? nanos : until, out, failed || failing);
        }
    }

    /** When our mark was first read, and whether an operator has since disabled the check while it was in force. */
    record Mark(long readAt, boolean frozen) {}

    /** Returns the outage of a server that is up and about to be marked down. */
    static Outage marking(Optional<Outage> earlier, ServerView view) {
        long counted = view.row()
                .filter(row -> !HealthCheckTypeDetector.passed(row))
                .map(ProxyStats::failures)
                .orElse(0L);
        return new Outage(
                earlier.map(Outage::start).orElseGet(() -> new Start(view.timing(), counted, view.nanos())),
                earlier.map(Outage::course).orElseGet(() -> new Course(view.nanos(), true, false)),
                Optional.empty(),
                false);
    }

    /** Returns the outage after a reading; empty once the server is back, or down by another's mark. */
    Optional<Outage> after(ServerView view) {
        // A reload brings a server up in the middle of its outage.
        boolean unwanted =
                view.planned().filter(planned -> !planned.server().ready()).isPresent();
        return view.state()
                .filter(now -> now.checkedDown() || (now.serving() && unwanted))
                .flatMap(now -> followingMark(view, now)
                        .map(marked -> view.planned()
                                .map(planned -> marked.judged(view, planned, now))
                                .orElse(marked)));
    }

    /**
     * Between two readings, HAProxy's check may have brought the server up, and an operator may have disabled that check
     * and set it down. Only the age of the state shows this.
     */
    private Optional<Outage> followingMark(ServerView view, ServerState now) {
        if (now.operational() != 0) {
            return Optional.of(new Outage(start, course, mark, false));
        }
        Mark last = mark.orElse(new Mark(view.nanos(), false));
        // Statistics that still show a check are older than the state.
        Optional<ProxyStats> frozen = view.row().filter(row -> !now.checkEnabled() && row.rise() <= 0);
        boolean ours = last.frozen
                || frozen.stream()
                        .allMatch(row -> row.sameFor().plus(ROUNDING).toNanos() >= view.nanos() - last.readAt);
        return Optional.of(new Outage(start, course, Optional.of(new Mark(last.readAt, frozen.isPresent())), false))
                .filter(_ -> ours);
    }

    private Outage judged(ServerView view, ServerView.Planned planned, ServerState now) {
        DesiredState.Server server = planned.server();
        if (!now.checkEnabled()) {
            // A disabled check freezes the state, which HAProxy alone may still have had up. No rise would end our
            // mark.
            return ending(isHealthy(server)
                    && mark.filter(Mark::frozen).isPresent()
                    && start.check.filter(check -> isUnconfirmed(check, true)).isPresent());
        }
        boolean failing = view.row().filter(HealthCheckTypeDetector::passed).isEmpty();
        boolean needed = planned.pool().servers().stream()
                .noneMatch(other -> isHealthy(other)
                        && view.actual()
                                .server(other.ref())
                                .filter(ServerState::serving)
                                .isPresent());
        Outage seen = new Outage(start, course.seen(!isHealthy(server), failing, view.nanos()), mark, false);
        return seen.ending((isHealthy(server)
                        && (!failing || needed || view.checkOnlyConnects())
                        && view.timing()
                                .filter(check -> seen.isUnconfirmed(check, needed))
                                .isPresent())
                || (needed && seen.mayHaveRecovered(server)));
    }

    private Outage ending(boolean now) {
        return new Outage(start, course, mark, now);
    }

    private Duration whole(HaproxyCheckTiming timing) {
        return timing.interval()
                .orElse(Duration.ZERO)
                .multipliedBy(start.counted)
                .plusNanos(course.until - start.nanos);
    }

    private boolean isUnconfirmed(HaproxyCheckTiming timing, boolean needed) {
        if (needed) {
            return !course.failed || whole(timing).compareTo(timing.maxFall().plus(LAG)) < 0;
        }
        boolean passedAllAlong = !course.failed && course.until - start.nanos > 2 * HaproxyPollSchedule.FULL_PASS;
        return passedAllAlong || whole(timing).compareTo(timing.minFall()) < 0;
    }

    /**
     * Returns true if only HAProxy's last result speaks against a server that HAProxy alone might still have up. With
     * {@code downinter}, our mark has put off its next check.
     */
    private boolean mayHaveRecovered(DesiredState.Server server) {
        return server.is(Order.SERVE_AS_IF_UP)
                && server.options().leftToHaproxy()
                && start.check
                        .filter(check -> whole(check).compareTo(check.maxFall()) < 0)
                        .isPresent();
    }

    private static boolean isHealthy(DesiredState.Server server) {
        return server.ready() && !server.is(Order.SERVE_AS_IF_UP);
    }
}
