package org.bolabaden.outrider.plan;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.bolabaden.outrider.observe.Event;
import org.bolabaden.outrider.observe.EventSink;
import org.bolabaden.outrider.observe.Heartbeat;
import org.bolabaden.outrider.observe.Worker;
import org.jspecify.annotations.Nullable;

/**
 * The thread that makes plans, and does nothing else: neither the workers that answer over HTTP nor an event loop can hold a
 * plan up.
 *
 * <p>While one plan is made, later causes overwrite each other: a mass failure of 1,000 backends costs a handful of plans,
 * and no queue can fill.
 */
public final class PlannerThread implements AutoCloseable {
    // A plan of 20,000 servers takes a tenth of a second and tens of megabytes: made for each of 2,000 first verdicts a
    // second, one after the other, they kept a core and the collector busy, and checks were late. A thousand servers
    // are
    // two megabytes and a millisecond: those of a burst share what comes after the first. Small ones never wait.
    private static final long COSTLY_NANOS = 700_000;
    private static final int REST = 4;
    private static final long LONGEST_REST_NANOS = 500_000_000;
    // A plan takes a tenth of a second at the most, on a machine that has time for it.
    private static final Duration LONGEST_TURN = Duration.ofSeconds(30);
    private static final Duration LAST_PLAN = Duration.ofSeconds(1);

    // Between two plans that nothing but time calls for.
    static final Duration PACE = Duration.ofSeconds(1);

    private final AtomicReference<@Nullable ReplanRequest> next = new AtomicReference<>();
    private final Worker worker;
    private volatile Consumer<ReplanRequest> make = request -> {};
    private volatile Optional<Due> due = Optional.empty();
    private long madeByTime = System.nanoTime() - PACE.toNanos();

    /**
     * When the next plan is due.
     *
     * @param after how far away that was when it was said
     */
    private record Due(Instant at, Duration after, long saidNanos) {
        /** By the clock or by the time that has passed, whichever says less: a clock that is set back must not prolong a drain. */
        Duration left() {
            return Collections.min(
                    List.of(Duration.between(Instant.now(), at), after.minusNanos(System.nanoTime() - saidNanos)));
        }
    }

    /** Makes nothing before its {@link #start}. */
    public PlannerThread(EventSink events) {
        worker = new Worker(
                "planner",
                LONGEST_TURN,
                Duration.ZERO,
                LAST_PLAN,
                this::turn,
                // A bug; the last plan stays in force, and the next request has another made.
                fault -> events.emit(Event.error("planner_fault").reason(fault.toString())));
    }

    /**
     * Begins with what has been asked for so far.
     *
     * @param maker makes one plan, and hands it on
     */
    public void start(Consumer<ReplanRequest> maker) {
        make = maker;
        worker.start();
    }

    /** Something that a plan depends on has changed. */
    public void replan() {
        replan(ReplanRequest.now());
    }

    /** Has a plan made, as soon as the present one is. Never blocks; any thread. */
    public void replan(ReplanRequest request) {
        next.accumulateAndGet(request, (earlier, now) -> request.with(earlier));
        worker.wake();
    }

    /**
     * Has a plan made when that time has come, though nothing happens until then; empty: not. What was said before counts
     * no more.
     */
    public void replanAt(Optional<Instant> time) {
        due = time.map(at -> new Due(at, Duration.between(Instant.now(), at), System.nanoTime()));
        worker.wake();
    }

    public Heartbeat heartbeat() {
        return worker.heartbeat();
    }

    private Duration turn() throws InterruptedException {
        ReplanRequest request = next.getAndSet(null);
        if (request == null) {
            Duration left = untilDue();
            if (left.isPositive()) {
                return left;
            }
            due = Optional.empty();
            madeByTime = System.nanoTime();
            request = ReplanRequest.ofTime();
        }
        long began = System.nanoTime();
        make.accept(request);
        long took = System.nanoTime() - began;
        if (took >= COSTLY_NANOS) {
            Thread.sleep(Duration.ofNanos(Math.min(REST * took, LONGEST_REST_NANOS)));
        }
        return Duration.ZERO;
    }

    /** As the clock says now: one that is put forward, or a machine that slept, makes a plan late by a turn at the most. */
    private Duration untilDue() {
        Duration left = due.map(Due::left).orElse(LONGEST_TURN);
        Duration rest = PACE.minusNanos(System.nanoTime() - madeByTime);
        return Collections.min(List.of(LONGEST_TURN, Collections.max(List.of(left, rest))));
    }

    /** Makes no more plans after the present one, which is waited for. */
    @Override
    public void close() {
        worker.close();
    }
}
