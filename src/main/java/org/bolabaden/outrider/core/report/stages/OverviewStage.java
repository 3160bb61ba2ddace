package org.bolabaden.outrider.core.report.stages;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.report.overview.CrashLoops;
import org.bolabaden.outrider.core.report.overview.DryRunWording;
import org.bolabaden.outrider.core.report.overview.LatestOverview;
import org.bolabaden.outrider.core.report.overview.NodeState;
import org.bolabaden.outrider.core.report.overview.Overview;
import org.bolabaden.outrider.core.report.overview.OverviewAmendment;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventLog;
import org.bolabaden.outrider.support.observe.PeriodicWorker;
import org.bolabaden.outrider.support.time.Deadline;
import org.jspecify.annotations.Nullable;

/**
 * Judges the node and publishes the overview. It does so after each event, and for each reader, who thus sees the
 * effect of the command that he has just given. The history is such a reader every few seconds, so this stage's thread
 * sleeps while nothing happens.
 */
public final class OverviewStage implements Stage {

    // The plan and the proxies follow an event first.
    private static final Duration SETTLING = Duration.ofMillis(250);
    // The thread judges by the clock only if no reader has come for this long, as when the history's disk hangs.
    private static final Duration MAX_AGE = Duration.ofSeconds(30);
    // A stream of events among thousands of backends costs at most this fraction of a core.
    private static final int SHARE = 50;
    private static final Duration MAX_REST = Duration.ofSeconds(5);

    private final Supplier<NodeState> states;
    private final List<OverviewAmendment> amendments;
    private final UnaryOperator<Overview> dated;
    private final LatestOverview published;
    private final PeriodicWorker worker;
    private final AtomicBoolean requested = new AtomicBoolean();
    private final AtomicLong begun = new AtomicLong();
    // These three are written under this object's lock.
    private volatile @Nullable NodeStateWithOverview last;
    private long lastNumber;
    private CrashLoops loops = CrashLoops.NONE;

    private volatile Deadline stale = Deadline.after(MAX_AGE);

    /**
     * Creates the stage, which reads no state before it has started.
     *
     * @param dated gives each cause the time at which it was first seen
     */
    public OverviewStage(
            Supplier<NodeState> states,
            List<OverviewAmendment> amendments,
            UnaryOperator<Overview> dated,
            LatestOverview published,
            EventLog events) {
        this.states = states;
        this.amendments = amendments;
        this.dated = dated;
        this.published = published;
        this.worker = new PeriodicWorker(
                "verdict",
                Duration.ofMinutes(5),
                MAX_AGE,
                Duration.ZERO,
                this::iterate,
                bug -> events.emit(Event.warn("internal_fault").reason("verdict: " + bug)));
        events.witness(_ -> judgeSoon());
        published.outdated.onChange(this::judgeSoon);
    }

    // The worker has no heartbeat, since an overview that hangs is no reason to restart the process that manages the
    // proxies.
    @Override
    public void start() {
        worker.start();
    }

    /** Returns the state that was judged last, with its overview. Never blocks. */
    Optional<NodeStateWithOverview> lastJudged() {
        return Optional.ofNullable(last);
    }

    /** Has the node judged in a moment. Never blocks. */
    public void judgeSoon() {
        if (!requested.getAndSet(true)) {
            worker.wake();
        }
    }

    private Duration iterate() throws InterruptedException {
        if (requested.get() || stale.hasPassed()) {
            Thread.sleep(SETTLING);
            requested.set(false);
            long began = System.nanoTime();
            judge();
            TimeUnit.NANOSECONDS.sleep(Math.min(SHARE * (System.nanoTime() - began), MAX_REST.toNanos()));
        }
        return stale.remaining();
    }

    /**
     * Returns the published overview of a state that was read after this call began. Callers who wait together share
     * one.
     */
    public NodeStateWithOverview judge() {
        long before = begun.get();
        synchronized (this) {
            NodeStateWithOverview judged = last;
            if (judged == null || lastNumber <= before) {
                long number = begun.incrementAndGet();
                judged = judgeNow();
                last = judged;
                lastNumber = number;
            }
            return judged;
        }
    }

    private NodeStateWithOverview judgeNow() {
        stale = Deadline.after(MAX_AGE);
        NodeState state = states.get();
        Set<String> excused = new HashSet<>();
        amendments.forEach(amendment -> excused.addAll(amendment.excused(state)));
        Overview overview = Overview.of(state, excused);
        for (OverviewAmendment amendment : amendments) {
            overview = amendment.judged(overview, state.now());
        }
        loops = loops.after(overview, state.now());
        overview = DryRunWording.inHeadline(loops.addedTo(overview));
        for (OverviewAmendment amendment : amendments) {
            overview = amendment.withRemedies(overview);
        }
        return new NodeStateWithOverview(state, published.publish(dated.apply(overview)));
    }

    @Override
    public void close() {
        worker.close();
    }
}
