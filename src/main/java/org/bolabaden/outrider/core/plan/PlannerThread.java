package org.bolabaden.outrider.core.plan;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.observe.PeriodicWorker;
import org.bolabaden.outrider.support.observe.ThreadHeartbeat;
import org.bolabaden.outrider.support.time.Deadline;
import org.jspecify.annotations.Nullable;

/**
 * The thread that makes plans, and does nothing else: neither the workers that answer over HTTP nor an event loop can
 * hold a plan up.
 *
 * <p>While one plan is made, later causes overwrite each other: a mass failure of 1,000 backends costs a handful of
 * plans, and no queue can fill.
 */
public final class PlannerThread implements AutoCloseable {
    // After a plan that took this long, the planner rests, so that a burst of changes shares one plan. A plan of 1,000
    // servers takes a millisecond and two megabytes, one of 20,000 a tenth of a second and tens of megabytes. Made for
    // each of 2,000 first verdicts a second, they kept a core and the collector busy, and checks were late.
    private static final long COSTLY_NANOS = 700_000;
    private static final int REST = 4;
    private static final long MAX_REST_NANOS = 500_000_000;
    // After this long, the planner counts as stuck. A plan takes at most a tenth of a second unless the machine is
    // overloaded.
    private static final Duration MAX_ITERATION = Duration.ofSeconds(30);
    private static final Duration LAST_PLAN = Duration.ofSeconds(1);

    // The minimum time between two plans that only the passing of time calls for.
    static final Duration MIN_INTERVAL = Duration.ofSeconds(1);

    private final AtomicReference<@Nullable ReplanRequest> next = new AtomicReference<>();
    private final PeriodicWorker worker;
    private volatile Consumer<ReplanRequest> make = _ -> {};
    private volatile Optional<Due> due = Optional.empty();
    private Deadline nextByTime = Deadline.now();
    private Deadline burstEnd = Deadline.now();

    /**
     * When the next plan is due.
     *
     * @param deadline the same time on the monotonic clock, as it was when the time was set
     */
    private record Due(Instant at, Deadline deadline) {
        /**
         * Returns the time left by the clock or by elapsed time, whichever is less, so that setting the clock back
         * prolongs no drain.
         */
        Duration left() {
            return Collections.min(List.of(Duration.between(Instant.now(), at), deadline.remaining()));
        }
    }

    public PlannerThread(EventSink events) {
        worker = new PeriodicWorker(
                "planner",
                MAX_ITERATION,
                Duration.ZERO,
                LAST_PLAN,
                this::iterate,
                // After an unexpected exception the last plan stays in force, and the next request makes a new one.
                fault -> events.emit(Event.error("planner_fault").reason(fault.toString())));
    }

    /** Starts the thread, which gives each request to the maker, first those made so far. */
    public void start(Consumer<ReplanRequest> maker) {
        make = maker;
        worker.start();
    }

    /** Requests a new plan, because one of its inputs has changed. */
    public void replan() {
        replan(ReplanRequest.now());
    }

    /** Requests a new plan, to be made once the present one is finished. Never blocks; any thread may call it. */
    public void replan(ReplanRequest request) {
        next.accumulateAndGet(request, (earlier, now) -> request.with(earlier));
        worker.wake();
    }

    /**
     * Schedules a plan for the given time even if nothing happens until then; empty schedules none. It replaces the
     * earlier schedule.
     */
    public void replanAt(Optional<Instant> time) {
        due = time.map(at -> new Due(at, Deadline.after(Duration.between(Instant.now(), at))));
        worker.wake();
    }

    public ThreadHeartbeat heartbeat() {
        return worker.heartbeat();
    }

    private Duration iterate() throws InterruptedException {
        ReplanRequest request = next.getAndSet(null);
        if (request == null) {
            Duration left = untilDue();
            if (left.isPositive()) {
                return left;
            }
            due = Optional.empty();
            nextByTime = Deadline.after(MIN_INTERVAL);
            request = ReplanRequest.ofTime();
        }
        long began = System.nanoTime();
        make.accept(request);
        long took = System.nanoTime() - began;
        // A single change is often followed by one more, such as a new backend's first verdict, which shall not wait.
        boolean inBurst = !burstEnd.hasPassed();
        burstEnd = Deadline.after(MIN_INTERVAL);
        if (took >= COSTLY_NANOS && inBurst) {
            Thread.sleep(Duration.ofNanos(Math.min(REST * took, MAX_REST_NANOS)));
        }
        return Duration.ZERO;
    }

    /**
     * Returns how long the planner sleeps before the next plan is due. The sleep is at most 30 s, which bounds the
     * delay if the clock is set forward or the machine is suspended.
     */
    private Duration untilDue() {
        Duration left = due.map(Due::left).orElse(MAX_ITERATION);
        Duration rest = nextByTime.remaining();
        return Collections.min(List.of(MAX_ITERATION, Collections.max(List.of(left, rest))));
    }

    /** Waits for the present plan to finish, and makes no more. */
    @Override
    public void close() {
        worker.close();
    }
}
