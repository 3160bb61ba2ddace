package org.bolabaden.outrider.core.haproxy.sessions;

import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.haproxy.desired.SinglePrimaryBackends;
import org.bolabaden.outrider.core.haproxy.socket.CurrentWorkerSessions;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeSocket;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.socket.Ticker;
import org.bolabaden.outrider.core.haproxy.sync.PrimaryFailoverListener;
import org.bolabaden.outrider.core.haproxy.sync.PrimarySwitchDetector;
import org.bolabaden.outrider.core.health.sentinel.decision.Failover;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.observe.PeriodicWorker;
import org.jspecify.annotations.Nullable;

/**
 * Cuts the sessions to all servers of a single-primary pool but the offered one, in the current worker and in old
 * workers. It runs on its own thread, and searches often after a switch or a reload, then every few seconds. Without
 * such a pool its thread only runs the {@link OldWorkerSessionLimitEnforcer}.
 *
 * <p>The reconcile loop shuts a server's sessions in the same line that takes the server out; this class handles the
 * sessions that the reconcile loop cannot reach or that end late. Stopping it changes nothing in HAProxy.
 */
public final class NonPrimarySessionCloser implements PrimaryFailoverListener, Stage {
    // The thread counts as stuck if one iteration takes longer. An iteration waits a second for each old HAProxy worker
    // that
    // does not answer.
    private static final Duration MAX_ITERATION = Duration.ofMinutes(2);
    private static final long MAX_PAUSE = Duration.ofSeconds(30).toNanos();
    private static final Duration LAST_EXCHANGE = Duration.ofSeconds(3);
    private static final String NO_SERVER = "none";

    private final CurrentWorkerSessions current;
    private final OldWorkerSessionCloser old;
    private final Optional<OldWorkerSessionLimitEnforcer> limitEnforcer;
    private final EventSink events;
    private final PrimarySwitchListener listener;
    private final Clock clock;
    private final Ticker ticker;
    private final PeriodicWorker worker;
    private final Object lock = new Object();
    private final SessionShutdownSchedule schedule = new SessionShutdownSchedule();
    // The changes of primary that are not reported yet, at most one for each service. Guarded by the lock.
    private final Map<ServiceName, UnreportedSwitch> unreported = new LinkedHashMap<>();

    /** A change of primary in HAProxy, whose report waits until the sessions in old workers have been closed. */
    private record UnreportedSwitch(PrimarySwitchDetector.Switch change, long since) {}

    /**
     * Creates the session closer; {@link #start()} begins the work.
     *
     * @param socket the current worker's runtime API
     * @param master finds the master socket; without it old workers cannot be reached, which is reported when it matters
     * @param limitEnforcer empty if the life of old workers is up to a file of the user's
     * @param listener is called on the closer's thread
     */
    public NonPrimarySessionCloser(
            RuntimeSocket socket,
            MasterSocketLocator master,
            Optional<OldWorkerSessionLimitEnforcer> limitEnforcer,
            EventSink events,
            PrimarySwitchListener listener,
            Clock clock,
            Ticker ticker) {
        this.ticker = ticker;
        this.current = new CurrentWorkerSessions(socket);
        this.old = new OldWorkerSessionCloser(master, events, ticker);
        this.limitEnforcer = limitEnforcer;
        this.events = events;
        this.listener = listener;
        this.clock = clock;
        this.worker = new PeriodicWorker(
                "haproxy-sessions",
                MAX_ITERATION,
                SessionShutdownSchedule.SWEEP,
                LAST_EXCHANGE,
                () -> Duration.ofNanos(iterate()),
                bug -> events.emit(Event.error("haproxy_cuts_fault").reason(bug.toString())));
    }

    @Override
    public void setDesired(SinglePrimaryBackends pools) {
        synchronized (lock) {
            if (pools.equals(schedule.pools())) {
                return;
            }
            schedule.setDesired(pools, ticker.nanos());
        }
        worker.wake();
    }

    @Override
    public void switched(PrimarySwitchDetector.Switch change, Map<ServerRef, Integer> sessions) {
        synchronized (lock) {
            long now = ticker.nanos();
            change.left()
                    .forEach(server -> schedule.left(server, sessions.getOrDefault(server, 0), change.isNew(), now));
            if (change.isNew()) {
                unreported.put(change.service(), new UnreportedSwitch(change, now));
                schedule.checkSoon(now);
            }
        }
        worker.wake();
    }

    /**
     * Reports the changes of primary that were made before this pass of closing sessions began. Reporting them sooner
     * would be wrong, since old HAProxy workers could still send traffic to the old primary.
     */
    private void reportSwitches(long began) {
        List<PrimarySwitchDetector.Switch> changes = new ArrayList<>();
        synchronized (lock) {
            unreported.values().removeIf(one -> one.since() - began <= 0 && changes.add(one.change()));
        }
        changes.forEach(change -> {
            events.emit(switchEvent(change));
            change.to()
                    .ifPresent(server ->
                            listener.noted(change.service(), Failover.Kind.APPLIED, clock.instant(), server, server));
        });
    }

    private static Event switchEvent(PrimarySwitchDetector.Switch change) {
        String from = change.from().orElse(NO_SERVER);
        String to = change.to().orElse(NO_SERVER);
        Event event = Event.info("primary_switched")
                .service(change.service())
                .change(from, to)
                .reason("HAProxy sends new sessions to " + (change.to().isPresent() ? to : "no server"));
        return change.to().isPresent() ? event.backend(to) : event;
    }

    @Override
    public void reloaded() {
        synchronized (lock) {
            schedule.checkSoon(ticker.nanos());
        }
        old.reloaded();
        limitEnforcer.ifPresent(OldWorkerSessionLimitEnforcer::reloaded);
        worker.wake();
    }

    /** Cuts stale sessions if a pass is due, and returns the nanoseconds to wait before the next iteration. */
    public long iterate() {
        SinglePrimaryBackends pools;
        long wait;
        long began = ticker.nanos();
        synchronized (lock) {
            pools = schedule.pools();
            wait = schedule.idle() ? Long.MAX_VALUE : schedule.dueIn(began);
            if (schedule.isAtRest() && wait > 0) {
                worker.mayRest();
            }
        }
        if (wait > 0) {
            long untilSweep = limitEnforcer.map(due -> due.sweepIfDue(began)).orElse(MAX_PAUSE);
            return Math.min(Math.min(wait, untilSweep), MAX_PAUSE);
        }
        SessionShutdownSchedule.Search search = search(pools);
        List<SessionShutdownSchedule.Report> reports;
        synchronized (lock) {
            reports = schedule.searched(search, began, ticker.nanos());
        }
        reportSwitches(began);
        reports.forEach(this::report);
        return 0;
    }

    private SessionShutdownSchedule.Search search(SinglePrimaryBackends pools) {
        CurrentWorkerSessions.@Nullable Found found = inCurrent(pools);
        OldWorkerClient.Found others = old.cut(
                // Connections that wait for a primary are cut too, since an old worker never learns of a new one.
                server -> stale(server) || server.server().equals(ServerRef.WAITING),
                found == null ? 0 : found.pid(),
                found != null);
        return new SessionShutdownSchedule.Search(
                found == null ? Map.of() : found.sessions(), others.sessions(), found != null && others.whole());
    }

    private CurrentWorkerSessions.@Nullable Found inCurrent(SinglePrimaryBackends pools) {
        try {
            return current.cut(Set.copyOf(pools.pools().keySet()), this::stale);
        } catch (IOException gone) {
            // Do not report the error here: HaproxyReconcileLoop already reports that HAProxy does not answer.
            return null;
        }
    }

    /**
     * Returns true if the server's sessions must be closed. It reads the latest state each time, so that a server which
     * has just become primary again keeps its sessions.
     */
    private boolean stale(ServerRef server) {
        synchronized (lock) {
            return schedule.pools().stale(server);
        }
    }

    private void report(SessionShutdownSchedule.Report report) {
        switch (report) {
            case SessionShutdownSchedule.Report.Done done -> {
                events.emit(Event.info("sessions_cut")
                        .service(done.service())
                        .backend(done.endpoint())
                        .reason(done.inCurrent() + " closed in HAProxy's current worker, " + old.describe(done.inOld()))
                        .took(done.took()));
                listener.noted(
                        done.service(),
                        Failover.Kind.SESSIONS_CUT,
                        clock.instant(),
                        done.endpoint(),
                        done.inCurrent() + " sessions to " + done.endpoint() + ", and " + done.inOld()
                                + " in old workers");
            }
            case SessionShutdownSchedule.Report.Late late ->
                events.emit(Event.warn("sessions_not_cut")
                        .service(late.service())
                        .backend(late.endpoint())
                        .reason(
                                late.whole()
                                        ? late.left()
                                                + " sessions are still open, despite repeated 'shutdown sessions' commands"
                                        : "not every worker of HAProxy answers, so some sessions may be left")
                        .took(late.since()));
        }
    }

    /** Returns the fault that old workers would keep their sessions at a change of primary. */
    public Optional<Cause> cause() {
        return old.fault().flatMap(fault -> {
            synchronized (lock) {
                return fault.cause(schedule.pools());
            }
        });
    }

    @Override
    public List<PeriodicWorker> workers() {
        return List.of(worker);
    }
}
