package org.bolabaden.outrider.core.haproxy.sync;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.haproxy.desired.AllowedActions;
import org.bolabaden.outrider.core.haproxy.desired.HaproxyConfigLocator;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.FollowingLimit;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeSocket;
import org.bolabaden.outrider.core.haproxy.socket.SocketAdminAccessStatus;
import org.bolabaden.outrider.core.haproxy.socket.SocketMisconfiguration;
import org.bolabaden.outrider.core.haproxy.socket.Ticker;
import org.bolabaden.outrider.core.haproxy.socket.WorkerInfo;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.events.Fault;
import org.bolabaden.outrider.support.events.Faults;
import org.bolabaden.outrider.support.observe.PeriodicWorker;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a running HAProxy as the latest {@link Plan} wants it, from one thread of its own. Level-triggered: it compares
 * on each new plan, every two seconds, and as soon as another worker answers, and trusts no earlier command.
 *
 * <p>Stopping it changes no rendered server's state, and gives the {@linkplain Hold held} ones back to HAProxy.
 */
public final class HaproxyReconcileLoop implements Stage {
    private static final long NO_WORKER = 0;
    // The thread counts as stuck if one iteration takes longer. An iteration can have dozens of exchanges with HAProxy,
    // each of
    // up to a second.
    private static final Duration MAX_ITERATION = Duration.ofMinutes(2);
    private static final Duration LAST_EXCHANGE = Duration.ofSeconds(3);

    private final EventSink events;
    private final Ticker ticker;
    private final ReconcileMetricsListener listener;
    private final FirstContactListener firstContact;
    private final PrimaryFailoverListener primaryListener;
    private final HaproxyReconciler reconciler;
    private final SocketAdminAccessStatus access;
    private final Faults unreachable;
    private final PeriodicWorker worker;
    private final LatestHaproxyState reading = new LatestHaproxyState();
    private final HaproxyWorkerPidTracker pidTracker = new HaproxyWorkerPidTracker(this::wake);

    private final AtomicReference<@Nullable PendingDesiredState> waiting = new AtomicReference<>();
    private final AtomicBoolean readRequested = new AtomicBoolean();
    // The worker that a reload waits for; a reading is not repeated for one that follows the plan already.
    private volatile long awaited = NO_WORKER;
    private volatile @Nullable AppliedDesiredStateVersion proof;
    private volatile long followedBy = NO_WORKER;
    private volatile long delivered;
    private volatile boolean stopped;
    private volatile boolean up;
    private volatile Optional<DryRunCommandReporter> withheld = Optional.empty();

    // Only the reconcile loop's thread uses the fields from here on.
    private final HaproxyPollSchedule schedule;
    private final StartupTrafficGate startupGate;
    private @Nullable PendingDesiredState current;
    private boolean contacted;
    private boolean stoppedFollowing;
    private long outdated;
    private boolean tried;
    private boolean proven;
    private long workerPid = NO_WORKER;
    private long readAt;

    /** Receives HAProxy's state once, when it first answers and before it gets any command. */
    @FunctionalInterface
    public interface FirstContactListener {
        /**
         * Receives HAProxy's state from before Outrider sent it any command.
         *
         * @return the sequence of the last plan that may have been made without this state, and so is not applied; 0 if
         *     there is none
         */
        long onFirstContact(ActualState actual);
    }

    /**
     * Creates the reconcile loop; {@link #start()} begins the work.
     *
     * @param locator tells which options an added server needs
     * @param primaryListener is told of changes in the pools in which only one server may have sessions
     */
    public HaproxyReconcileLoop(
            RuntimeSocket socket,
            HaproxyConfigLocator locator,
            Optional<ServerOverridesFile> overrides,
            EventSink events,
            ReconcileMetricsListener listener,
            FirstContactListener firstContact,
            PrimaryFailoverListener primaryListener,
            Ticker ticker) {
        this.ticker = ticker;
        this.schedule = new HaproxyPollSchedule(ticker);
        this.startupGate = new StartupTrafficGate(socket);
        this.events = events;
        this.listener = listener;
        this.firstContact = firstContact;
        this.primaryListener = primaryListener;
        this.reconciler = new HaproxyReconciler(socket, locator, overrides, events, listener, primaryListener, ticker);
        this.access = new SocketAdminAccessStatus(socket);
        this.unreachable = new Faults(events);
        this.worker = new PeriodicWorker(
                "haproxy-applier",
                MAX_ITERATION,
                Duration.ofNanos(HaproxyPollSchedule.FULL_PASS),
                LAST_EXCHANGE,
                () -> {
                    iterate();
                    return Duration.ofNanos(hasWork() ? 0 : timeToNextRun());
                },
                // The loop goes on after an exception, since HAProxy would otherwise keep its state for good.
                bug -> events.emit(Event.error("haproxy_applier_fault").reason(bug.toString())));
    }

    /** Returns the last plan with HAProxy's state after it; empty before the first plan, or if HAProxy is gone. */
    public Optional<ReconcileSnapshot> snapshot() {
        return reading.exists() ? reconciler.snapshot() : Optional.empty();
    }

    /** Returns what each service's hand-written backend allows. The last result stays while HAProxy is silent. */
    public Map<ServiceName, AllowedActions> actions() {
        return reconciler.snapshot().map(ReconcileSnapshot::actions).orElse(Map.of());
    }

    /** Submits the plan to apply; it supersedes any plan that is still waiting. Never blocks. */
    public void submit(Plan plan) {
        submit(plan, ticker.nanos());
    }

    /**
     * Submits the plan to apply; it supersedes any plan that is still waiting. Never blocks.
     *
     * @param causedAtNanos the {@link System#nanoTime()} of the change that caused the plan, such as a verdict
     */
    public void submit(Plan plan, long causedAtNanos) {
        waiting.accumulateAndGet(new PendingDesiredState(plan, causedAtNanos), PendingDesiredState::newest);
        wake();
    }

    /** Returns HAProxy's state as last read; empty if it was never read, or is gone. */
    public Optional<ActualState> actual() {
        return reading.statistics().map(HaproxyStats::state);
    }

    /** Returns the plan that is proven to be in force; empty if the worker or the plan is new, or HAProxy is gone. */
    public Optional<AppliedDesiredStateVersion> proven() {
        return Optional.ofNullable(proof);
    }

    public LatestHaproxyState reading() {
        return reading;
    }

    public HaproxyWorkerPidTracker pidTracker() {
        return pidTracker;
    }

    public Optional<SocketMisconfiguration> socketFault() {
        return access.fault()
                .filter(fault -> withheld.isEmpty() || fault.type() != SocketMisconfiguration.Type.BELOW_ADMIN);
    }

    /** Makes the reconcile loop send no command, and say what it would have sent. Call it before the start. */
    public void onlyObserve() {
        withheld = Optional.of(new DryRunCommandReporter(events));
    }

    /** Returns what was not sent; empty unless the reconcile loop only observes. */
    public Optional<DryRunCommandReporter> withheld() {
        return withheld;
    }

    /** Returns true if this worker was proven to match a plan, even if newer plans exist. */
    public boolean followed(long pid) {
        return followedBy == pid;
    }

    /**
     * Notes that the files of all plans up to this number are live, or have failed. A backend or server that HAProxy
     * still lacks will not come with a reload, and is reported. Never blocks.
     */
    public void filesWritten(long sequence) {
        delivered = sequence;
    }

    /** Makes the reconcile loop read HAProxy at once, as is needed after a reload. Never blocks. */
    public void readNow() {
        readNowFor(NO_WORKER);
    }

    /**
     * Makes the reconcile loop read HAProxy at once, unless a reading under way proves that this worker follows the
     * plan. Never blocks.
     */
    public void readNowFor(long pid) {
        awaited = pid;
        readRequested.set(true);
        wake();
    }

    /** Wakes the reconcile loop's thread, unless HAProxy is silent: then it is not asked before the next retry. */
    private void wake() {
        if (reading.exists()) {
            worker.wake();
        }
    }

    /** Runs one iteration of the reconcile loop: the work that is due, or was requested since the last iteration. */
    void iterate() {
        try {
            pidTracker.throwTimeout();
            step(ticker.nanos());
            if (!reconciler.renewHolds() || !reconciler.glance()) {
                fullPass();
            }
        } catch (FollowingLimit.Exceeded tooLarge) {
            stopFollowing(tooLarge);
        } catch (IOException gone) {
            lost(gone);
        }
    }

    /**
     * Leaves a HAProxy that has outgrown the limit as a stop does. A new worker may have loaded our changes from a
     * state file.
     */
    private void stopFollowing(FollowingLimit.Exceeded tooLarge) {
        if (!stoppedFollowing) {
            // The reload that brought the servers may have been logged as a timeout.
            unreachable.clear();
            try {
                if (withheld.isEmpty()) {
                    reconciler.stopFollowing();
                }
                stoppedFollowing = true;
            } catch (IOException silent) {
                // The next iteration tries again.
            }
        }
        lost(tooLarge);
    }

    /** Returns the nanoseconds until HAProxy must next be polled: for its pid, for its full state, or as a retry. */
    long timeToNextRun() {
        if (!up) {
            return stoppedFollowing ? HaproxyPollSchedule.FULL_PASS : HaproxyPollSchedule.RETRY;
        }
        long toReading = isWatched() ? schedule.nanosToFullPass() : schedule.nanosToNext();
        return reconciler.restsServers() ? Math.min(toReading, Rests.GLANCE) : toReading;
    }

    private boolean isWatched() {
        return pidTracker.covers(workerPid) && !reconciler.holdsServers();
    }

    /** Returns true if a plan or a reading is waiting. While HAProxy is silent, neither is a reason to retry sooner. */
    boolean hasWork() {
        return up && (waiting.get() != null || readRequested.get());
    }

    private void step(long now) throws IOException {
        PendingDesiredState next = upToDate(waiting.getAndSet(null));
        if (next != null) {
            current = current == null || tried ? next : PendingDesiredState.newest(current, next);
            tried = false;
            proven = false;
            proof = null;
        }
        if (next != null && up && !readRequested.get() && schedule.mayDefer(now)) {
            apply();
        } else if (isReadRequested() || !up || schedule.isFullPassDue(now)) {
            fullPass();
        } else if (schedule.isPidCheckDue(now) && anotherWorker()) {
            fullPass();
        } else if (next != null) {
            apply();
        }
    }

    private boolean isReadRequested() {
        return readRequested.getAndSet(false) && (awaited == NO_WORKER || awaited != followedBy);
    }

    private @Nullable PendingDesiredState upToDate(@Nullable PendingDesiredState submission) {
        return submission == null || submission.plan().sequence() <= outdated ? null : submission;
    }

    private boolean anotherWorker() throws IOException {
        schedule.pidChecked();
        // A renewal, which follows at once, reads the worker too.
        return !reconciler.isRenewalDue() && reconciler.worker().pid() != workerPid;
    }

    private void fullPass() throws IOException {
        long began = ticker.nanos();
        ActualState actual = reconciler.refresh();
        readAt = ticker.nanos();
        if (!contacted) {
            contacted = true;
            outdated = firstContact.onFirstContact(actual);
            current = upToDate(current);
        }
        stoppedFollowing = false;
        detectNewWorker(actual.worker());
        boolean replay = schedule.isReplaying();
        schedule.readInFull(actual.servers().size());
        if (replay) {
            reconciler.invalidate();
        }
        boolean untouched = apply();
        if (replay && untouched) {
            schedule.replayedWithoutCommands(began);
        }
        found(actual.worker());
        access.answered(actual.worker());
    }

    /** Makes HAProxy match the plan, and returns true if it did so without a command. */
    private boolean apply() throws IOException {
        PendingDesiredState desired = current;
        reconciler.delivered(delivered);
        HaproxyReconciler.Outcome outcome = desired == null ? null : sync(desired.plan());
        Optional<ActualState> now = reconciler.actual();
        now.map(ActualState::worker).ifPresent(this::detectNewWorker);
        now.ifPresent(state -> reading.update(new HaproxyStats(state, reconciler.mapping(), readAt)));
        if (desired == null || outcome == null) {
            proof = new AppliedDesiredStateVersion(workerPid, 0);
            followedBy = workerPid;
            return false;
        }
        tried = true;
        reading.compared(reconciler.mapping());
        // Do not count the plan as applied if a command was refused just after a reload. The refusal may have come from
        // the old worker, which lacks the new servers.
        boolean confirmed = outcome.proven() && !(outcome.refused() && schedule.isReplaying());
        proof = confirmed
                ? new AppliedDesiredStateVersion(workerPid, desired.plan().sequence())
                : null;
        followedBy = confirmed ? workerPid : followedBy;
        if (confirmed) {
            startupGate.followed(desired.plan());
        }
        if (!proven && confirmed) {
            proven = true;
            listener.applied(
                    desired.plan().sequence(),
                    Duration.ofNanos(ticker.nanos() - desired.causedAt()),
                    outcome.commands());
        }
        return confirmed && outcome.commands() == 0 && !outcome.refused();
    }

    private HaproxyReconciler.Outcome sync(Plan plan) throws IOException {
        return withheld.isPresent() ? reconciler.observe(plan, withheld.get()) : reconciler.converge(plan);
    }

    /** Detects a new worker, which knows none of the commands that the previous worker got. */
    private void detectNewWorker(WorkerInfo now) {
        if (now.pid() == workerPid) {
            return;
        }
        if (workerPid != NO_WORKER) {
            events.emit(Event.info("haproxy_worker_changed").change(workerPid, now.pid()));
            if (up) {
                primaryListener.reloaded();
            }
        }
        reading.workerEnded();
        workerPid = now.pid();
        proof = null;
        followedBy = NO_WORKER;
        schedule.workerChanged();
        reconciler.invalidate();
    }

    private void found(WorkerInfo now) {
        if (!up) {
            up = true;
            unreachable.clear();
            listener.up();
            events.emit(Event.info("haproxy_up").reason("HAProxy " + now.version() + " answers, worker " + now.pid()));
        }
    }

    private void lost(IOException why) {
        access.failed(why);
        up = false;
        if (!stopped) {
            listener.down();
            unreachable.set(Fault.of(Event.error("haproxy_down").reason(access.explain(why))));
        }
        reconciler.unanswered();
        reading.fellSilent(reconciler.mapping());
        proof = null;
    }

    /** Stops the work, and waits for the exchange in flight to end. HAProxy's own checks decide from then on. */
    @Override
    public void close() {
        stopped = true;
        worker.close();
        if (up && withheld.isEmpty()) {
            up = false;
            try {
                reconciler.handBack();
            } catch (IOException gone) {
                // HAProxy is gone, so the health checks that we paused need no resuming: it restarts with them on.
            }
        }
        reconciler.close();
    }

    @Override
    public List<PeriodicWorker> workers() {
        return List.of(worker);
    }
}
