package org.bolabaden.outrider.haproxy;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.bolabaden.outrider.observe.Event;
import org.bolabaden.outrider.observe.EventSink;
import org.bolabaden.outrider.observe.Trouble;
import org.bolabaden.outrider.observe.Worker;
import org.bolabaden.outrider.plan.Plan;
import org.bolabaden.outrider.plan.Proxies;
import org.bolabaden.outrider.registry.BackendId;
import org.bolabaden.outrider.registry.Stage;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a running HAProxy as the latest {@link Plan} wants it, from one thread of its own. Level-triggered: it compares
 * on each new plan, every two seconds, and as soon as another worker answers, and trusts no earlier command.
 *
 * <p>Stopping it changes nobody's state in HAProxy; the checks that it paused go on.
 */
public final class RuntimeApplier implements Stage {
    private static final long MILLI = 1_000_000;
    private static final long PID_CHECK = 250 * MILLI;
    private static final long FULL_PASS = 2_000 * MILLI;
    // Reading so many takes HAProxy some 50 ms in which it answers no visitor: with more, it is read less often.
    private static final int SERVERS_PER_PAUSE = 5_000;
    // Metrics take statistics for ten seconds.
    private static final int MOST_PAUSES = 4;
    private static final long RETRY = 100 * MILLI;
    // Reading everything takes milliseconds; plans that come without a pause must not put it off for good.
    private static final long LONGEST_DEFERRAL = 250 * MILLI;
    // What is accepted within some 10 ms of the reload signal is lost, and the old worker may have taken it.
    private static final long REPLAY = 50 * MILLI;
    private static final int REPLAYS = 2;
    private static final long NOBODY = 0;
    // Some dozens of exchanges, each with a deadline of a second.
    private static final Duration LONGEST_TURN = Duration.ofMinutes(2);
    private static final Duration LAST_EXCHANGE = Duration.ofSeconds(3);

    private final EventSink events;
    private final Ticker ticks;
    private final ApplierListener listener;
    private final FirstMeeting meeting;
    private final SinglePrimaryListener watch;
    private final StateSync convergence;
    private final Trouble unreachable;
    private final Worker worker;
    private final AtomicReference<@Nullable PendingPlan> waiting = new AtomicReference<>();
    private final AtomicBoolean looking = new AtomicBoolean();
    /** What HAProxy was when last read; null: never, or it is gone. */
    private volatile @Nullable HaproxyStats read;

    private volatile @Nullable AppliedPlan proof;
    private volatile Map<String, BackendId> bound = Map.of();
    /** Whose servers were whose when HAProxy was lost; null: it never was. */
    private volatile @Nullable ServerMapping lost;
    // Before the first plan nobody knows whose HAProxy's servers are.
    private volatile boolean compared;
    private volatile long followedBy = NOBODY;
    private volatile long delivered;
    private volatile boolean stopped;
    private volatile boolean up;

    // Of the applier's thread alone.
    private ServerMapping binding = ServerMapping.NONE;
    private @Nullable PendingPlan current;
    private boolean met;
    private long outdated;
    private boolean tried;
    private boolean proven;
    private long workerPid = NOBODY;
    private int replaysLeft;
    private long pidCheckAt;
    private long fullPassAt;
    private long readAt;

    /** Looks at HAProxy once, when it first answers and before it is told anything. */
    @FunctionalInterface
    public interface FirstMeeting {
        /**
         * HAProxy, as it is without us.
         *
         * @return the sequence of the last plan that may have been made without this being known, and so is not applied;
         *     0: none
         */
        long met(ActualState found);
    }

    /**
     * An applier; {@link #start()} begins the work.
     *
     * @param configuration tells how a server that is added has to be reached
     * @param watch is told what becomes of the pools of which one server alone may have sessions
     */
    RuntimeApplier(
            RuntimeSocket socket,
            ConfigurationFiles configuration,
            EventSink events,
            ApplierListener listener,
            FirstMeeting meeting,
            SinglePrimaryListener watch,
            Ticker ticks) {
        this.ticks = ticks;
        this.events = events;
        this.listener = listener;
        this.meeting = meeting;
        this.watch = watch;
        this.convergence = new StateSync(socket, configuration, events, listener, watch, ticks);
        this.unreachable = new Trouble(events);
        this.worker = new Worker(
                "haproxy-applier",
                LONGEST_TURN,
                Duration.ofNanos(FULL_PASS),
                LAST_EXCHANGE,
                () -> {
                    turn();
                    return Duration.ofNanos(asked() ? 0 : timeToNextRun());
                },
                // The work goes on, since without it HAProxy would keep what it has for good.
                bug -> events.emit(Event.error("haproxy_applier_fault").reason(bug.toString())));
    }

    /**
     * The release that ran here before put dead servers of users' own backends into maintenance: what is found there at the
     * first look may be made ready. To be called before {@link #start()}.
     */
    public void upgraded() {
        convergence.upgraded();
    }

    /** Wants this from now on; what was submitted before and not yet applied is overtaken. Never blocks. */
    public void submit(Plan plan) {
        submit(plan, ticks.nanos());
    }

    /**
     * Wants this from now on; what was submitted before and not yet applied is overtaken. Never blocks.
     *
     * @param causedAtNanos {@link System#nanoTime()} of what made the plan different, such as a verdict
     */
    public void submit(Plan plan, long causedAtNanos) {
        waiting.accumulateAndGet(new PendingPlan(plan, causedAtNanos), PendingPlan::newest);
        wake();
    }

    /** What HAProxy was when last read; empty: never, or it is gone. */
    public Optional<ActualState> actual() {
        return statistics().map(HaproxyStats::state);
    }

    /** What is proven to be in force now; empty: nothing, because the worker or the plan is new, or HAProxy is gone. */
    public Optional<AppliedPlan> proven() {
        return Optional.ofNullable(proof);
    }

    /** The registry's backend of each server that is bound to one, by {@code backend/server}; empty while nobody answers. */
    Map<String, BackendId> bound() {
        return bound;
    }

    /** HAProxy's counters as last read, seconds ago at most while it answers; empty: it does not. */
    Optional<HaproxyStats> statistics() {
        return Optional.ofNullable(read);
    }

    /**
     * Who gets new sessions from HAProxy, as it was last read.
     *
     * @param alone whether no other proxy is given files
     */
    public Proxies proxies(boolean alone) {
        HaproxyStats now = read;
        ServerMapping before = lost;
        if (now != null && compared) {
            return new ServedByHaproxy(Optional.of(now.state()), now.binding(), alone);
        }
        return now == null && before != null ? new ServedByHaproxy(Optional.empty(), before, alone) : Proxies.SILENT;
    }

    boolean isSilent() {
        return read == null && lost != null;
    }

    /** Whether this worker was read to be as a plan wanted it, whatever has been planned since. */
    boolean followed(long pid) {
        return followedBy == pid;
    }

    /**
     * The files of the plans up to this number are written and live, or cannot be: what HAProxy lacks from now on is not
     * about to come with a reload, and is told. Never blocks.
     */
    public void filesWritten(long sequence) {
        delivered = sequence;
    }

    /** Looks at once, instead of when the time comes: for after a reload. Never blocks. */
    public void look() {
        looking.set(true);
        wake();
    }

    /** While nobody answers, nobody is asked sooner. */
    private void wake() {
        if (read != null) {
            worker.wake();
        }
    }

    /** Does what is due, or what was asked for since the last turn. */
    void turn() {
        try {
            step(ticks.nanos());
        } catch (IOException gone) {
            lost(gone);
        }
    }

    /** How long the next turn may wait, in nanoseconds, unless it is asked for. */
    long timeToNextRun() {
        long from = ticks.nanos();
        return up ? Math.min(pidCheckAt - from, fullPassAt - from) : RETRY;
    }

    /** Whether somebody waits for the next turn. While nobody answers, a new plan is no reason to try sooner. */
    boolean asked() {
        return up && (waiting.get() != null || looking.get());
    }

    private void step(long now) throws IOException {
        PendingPlan next = upToDate(waiting.getAndSet(null));
        if (next != null) {
            current = current == null || tried ? next : PendingPlan.newest(current, next);
            tried = false;
            proven = false;
            proof = null;
        }
        if (next != null && mayWait(now)) {
            apply();
        } else if (looking.getAndSet(false) || !up || now - fullPassAt >= 0) {
            fullPass();
        } else if (now - pidCheckAt >= 0 && anotherWorker()) {
            fullPass();
        } else if (next != null) {
            apply();
        }
    }

    private @Nullable PendingPlan upToDate(@Nullable PendingPlan submission) {
        return submission == null || submission.plan().sequence() <= outdated ? null : submission;
    }

    /** Whether the full pass that may be due can come after a new plan, which somebody is waiting for. */
    private boolean mayWait(long now) {
        return up && replaysLeft == 0 && !looking.get() && now - fullPassAt < LONGEST_DEFERRAL;
    }

    private boolean anotherWorker() throws IOException {
        pidCheckAt = ticks.nanos() + PID_CHECK;
        return convergence.worker().pid() != workerPid;
    }

    private void fullPass() throws IOException {
        ActualState found = convergence.refresh();
        readAt = ticks.nanos();
        if (!met) {
            met = true;
            outdated = meeting.met(found);
            current = upToDate(current);
        }
        notice(found.worker());
        boolean replay = replaysLeft > 0;
        replaysLeft = Math.max(0, replaysLeft - 1);
        int pauses = Math.clamp(found.servers().size() / SERVERS_PER_PAUSE, 1, MOST_PAUSES);
        fullPassAt = ticks.nanos() + (replay ? REPLAY : pauses * FULL_PASS);
        pidCheckAt = ticks.nanos() + PID_CHECK;
        if (replay) {
            convergence.invalidate();
        }
        apply();
        found(found.worker());
    }

    private void apply() throws IOException {
        PendingPlan wanted = current;
        convergence.delivered(delivered);
        StateSync.Outcome outcome = wanted == null ? null : convergence.converge(wanted.plan());
        Optional<ActualState> now = convergence.actual();
        now.map(ActualState::worker).ifPresent(this::notice);
        read = now.map(state -> new HaproxyStats(state, convergence.binding(), readAt))
                .orElse(null);
        if (wanted == null || outcome == null) {
            proof = new AppliedPlan(workerPid, 0);
            followedBy = workerPid;
            return;
        }
        tried = true;
        compared = true;
        publish(convergence.binding());
        // While a worker is new, what was refused may have been refused by the one before it, which lacks a new server.
        boolean shown = outcome.proven() && !(outcome.refused() && replaysLeft > 0);
        proof = shown ? new AppliedPlan(workerPid, wanted.plan().sequence()) : null;
        followedBy = shown ? workerPid : followedBy;
        if (!proven && shown) {
            proven = true;
            listener.applied(
                    wanted.plan().sequence(), Duration.ofNanos(ticks.nanos() - wanted.causedAt()), outcome.commands());
        }
    }

    private void publish(ServerMapping next) {
        if (next.equals(binding) && !bound.isEmpty()) {
            return;
        }
        binding = next;
        Map<String, BackendId> inverted = HashMap.newHashMap(next.servers().size());
        next.servers().forEach((backend, server) -> inverted.put(server.toString(), backend));
        bound = Map.copyOf(inverted);
    }

    /** Another worker than the last one knows nothing that the last one was told. */
    private void notice(WorkerInfo now) {
        if (now.pid() == workerPid) {
            return;
        }
        if (workerPid != NOBODY) {
            events.emit(Event.info("haproxy_worker_changed").change(workerPid, now.pid()));
            if (up) {
                watch.reloaded();
            }
        }
        workerPid = now.pid();
        proof = null;
        followedBy = NOBODY;
        replaysLeft = REPLAYS;
        fullPassAt = ticks.nanos() + REPLAY;
        convergence.invalidate();
    }

    private void found(WorkerInfo now) {
        if (!up) {
            up = true;
            unreachable.ends();
            listener.up();
            events.emit(Event.info("haproxy_up").reason("HAProxy " + now.version() + " answers, worker " + now.pid()));
        }
    }

    private void lost(IOException why) {
        up = false;
        if (!stopped) {
            listener.down();
            unreachable.begins(() -> Event.error("haproxy_down").reason(String.valueOf(why.getMessage())));
        }
        convergence.invalidate();
        lost = convergence.binding();
        read = null;
        bound = Map.of();
        proof = null;
    }

    /** Stops the work, and waits for the exchange in flight to end. HAProxy stays as it is, with its own checks on. */
    @Override
    public void close() {
        stopped = true;
        worker.close();
        if (up) {
            up = false;
            try {
                convergence.handBack();
            } catch (IOException gone) {
                // The next HAProxy has its checks on.
            }
        }
    }

    @Override
    public List<Worker> workers() {
        return List.of(worker);
    }
}
