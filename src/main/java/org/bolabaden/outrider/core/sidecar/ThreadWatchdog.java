package org.bolabaden.outrider.core.sidecar;

import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.events.Fault;
import org.bolabaden.outrider.support.events.Faults;
import org.bolabaden.outrider.support.internals.VertxLoops;
import org.bolabaden.outrider.support.observe.PeriodicWorker;
import org.bolabaden.outrider.support.observe.ThreadHealth;
import org.bolabaden.outrider.support.observe.TimerCoalescer;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Checks every second or two that Outrider's own threads work, on a thread that does nothing else. It reports each
 * thread that is stuck, and its recovery. Its results decide whether systemd's watchdog is fed.
 */
final class ThreadWatchdog implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    // An event loop that is only busy answers within milliseconds, and one that loads its classes on a busy machine
    // within seconds.
    private static final Duration LOOP_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration MAX_ITERATION = Duration.ofSeconds(10);
    private static final String PROBE_LOOP = "probe";

    private final ThreadHealth threads;

    private final List<EventLoop> loops;
    private final PeriodicWorker worker;
    private final Faults reported;
    private volatile Map<String, String> stuck = Map.of();

    /** Watches an event loop. A loop has no heartbeat of its own, so it is given a task and must run it in time. */
    private static final class EventLoop {
        private final String name;
        private final Vertx vertx;
        private AtomicBoolean ran = new AtomicBoolean(true);
        private boolean late;
        private Deadline responseDue = Deadline.after(LOOP_TIMEOUT);

        EventLoop(String name, Vertx vertx) {
            this.name = name;
            this.vertx = vertx;
            // This watchdog takes the place of Vert.x' own check.
            VertxLoops.stopCheckingThreads(vertx);
        }

        boolean isResponsive() {
            late = !ran.get();
            if (!late) {
                AtomicBoolean next = new AtomicBoolean();
                ran = next;
                responseDue = Deadline.after(LOOP_TIMEOUT);
                vertx.runOnContext(now -> next.set(true));
                return true;
            }
            return !responseDue.hasPassed();
        }
    }

    /**
     * Starts the watchdog.
     *
     * @param loops the event loops, each by the name under which it is reported when stuck
     */
    ThreadWatchdog(ThreadHealth threads, EventSink events, Map<String, Vertx> loops) {
        this.threads = threads;
        this.reported = new Faults(events);
        this.loops = loops.entrySet().stream()
                .map(loop -> new EventLoop(loop.getKey(), loop.getValue()))
                .toList();
        this.worker = new PeriodicWorker(
                "watchdog",
                MAX_ITERATION,
                INTERVAL,
                Duration.ZERO,
                this::check,
                fault -> events.emit(Event.warn("internal_fault").reason("thread watchdog has failed: " + fault)));
        worker.start();
    }

    /** Returns the stuck threads, each with a description. Thread-safe, and never blocks. */
    Map<String, String> faults() {
        return worker.heartbeat()
                .fault(System.nanoTime())
                .map(silent -> Map.of("watchdog", "has not checked the other threads for a while"))
                .orElse(stuck);
    }

    private Duration check() {
        Map<String, String> found = new TreeMap<>(threads.faults());
        if (!threads.isChecking()) {
            found.put(PROBE_LOOP, "has made no progress for a while");
        }
        for (EventLoop loop : loops) {
            if (!loop.isResponsive()) {
                found.put(loop.name, "has not answered for " + LOOP_TIMEOUT.toSeconds() + " s");
            }
        }
        // A thread counts as stuck only when it is found so twice, because after a suspension of the machine all
        // threads seem stuck.
        reported.set(found.entrySet().stream()
                .map(thread -> Fault.of(Event.error("thread_stuck")
                                .about("thread " + thread.getKey())
                                .reason("thread " + thread.getKey() + " " + thread.getValue()))
                        .inARow(2))
                .toList());
        Map<String, String> now = new TreeMap<>(found);
        now.keySet()
                .removeIf(name -> reported.present().stream()
                        .noneMatch(fault -> fault.event().subject().equals(Optional.of("thread " + name))));
        stuck = Map.copyOf(now);
        boolean calm = found.isEmpty() && loops.stream().noneMatch(loop -> loop.late);
        return TimerCoalescer.pause(calm ? INTERVAL.multipliedBy(2) : INTERVAL);
    }

    @Override
    public void close() {
        worker.close();
    }
}
