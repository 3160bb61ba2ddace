package org.bolabaden.outrider.report.frontdoor;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.bolabaden.outrider.health.budget.EdgeBudget;
import org.bolabaden.outrider.report.verdict.Facts;
import org.bolabaden.outrider.support.time.Deadline;
import org.jspecify.annotations.Nullable;

/** Sends the requests that are due, a few at a time and within the edge's budget. Its threads end when none waits. Thread-safe. */
final class VisitQueue {

    private static final int AT_ONCE = 3;
    // Applications that hang must not keep the others from being asked.
    private static final int MOST_SENDERS = 48;
    private static final Duration HELD_UP = Duration.ofMillis(900);
    // Thousands of new names thus cost the proxy some dozen handshakes a second.
    private static final Duration APART = Duration.ofMillis(50);

    private final EdgeBudget budget;
    private final Consumer<Sent> answered;
    private final Runnable drained;
    // The next three fields are guarded by this object's lock.
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private int senders;
    private Deadline heldUp = Deadline.now();

    private record Waiting(Way way, OwnVisit visit) {}

    record Sent(Way way, OwnVisit visit, VisitAnswer answer, Duration took) {}

    /** Creates the queue, which calls both listeners on its own threads. */
    VisitQueue(EdgeBudget budget, Consumer<Sent> answered, Runnable drained) {
        this.budget = budget;
        this.answered = answered;
        this.drained = drained;
    }

    synchronized void add(Way way, OwnVisit visit) {
        waiting.add(new Waiting(way, visit));
        if (senders < (budget.isBehind() ? 1 : AT_ONCE)) {
            addSender();
        }
    }

    /** Adds senders if the present ones all wait for answers. */
    synchronized void relieve() {
        if (heldUp.hasPassed() && !budget.isBehind()) {
            for (int more = Math.min(waiting.size(), AT_ONCE); more > 0 && senders < MOST_SENDERS; more--) {
                addSender();
            }
        }
    }

    private void addSender() {
        Thread.ofPlatform().name("front-door-visit").daemon().start(this::sendAll);
        senders++;
        heldUp = Deadline.after(HELD_UP);
    }

    private synchronized @Nullable Waiting poll() {
        if (waiting.isEmpty()) {
            senders--;
        }
        heldUp = Deadline.after(HELD_UP);
        return waiting.poll();
    }

    private void sendAll() {
        for (Waiting next = poll(); next != null; next = poll()) {
            Duration turn =
                    next.way().proxy().equals(Facts.TRAEFIK) && !next.visit().isDirect()
                            ? budget.spend(EdgeBudget.Cost.HANDSHAKE)
                            : Duration.ZERO;
            LockSupport.parkNanos(Math.max(turn.toNanos(), APART.toNanos()));
            long began = System.nanoTime();
            VisitAnswer answer = VisitClient.send(next.visit());
            answered.accept(new Sent(next.way(), next.visit(), answer, Duration.ofNanos(System.nanoTime() - began)));
        }
        drained.run();
    }
}
