package org.bolabaden.outrider.sidecar;

import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.bolabaden.outrider.observe.Event;
import org.bolabaden.outrider.observe.Worker;
import org.bolabaden.outrider.stages.Stages;

/**
 * Looks once a second whether our own threads work, on a thread that does nothing else, and tells of each that stands still
 * and of its going on. What it finds decides over systemd's watchdog.
 */
final class ThreadWatchdog implements AutoCloseable {
    private static final Duration PACE = Duration.ofSeconds(1);
    // A loop that is only busy answers within milliseconds, one that loads its classes on a busy machine within
    // seconds.
    private static final Duration LOOP = Duration.ofSeconds(5);
    private static final Duration OWN = Duration.ofSeconds(10);
    private static final String PROBE_LOOP = "probe";

    private final Stages stages;
    private final List<EventLoop> loops;
    private final Worker worker;
    private volatile Map<String, String> stuck = Map.of();

    // Of the thread.
    private Map<String, String> suspected = Map.of();

    /** A loop has no pulse: it is asked to do something. */
    private static final class EventLoop {
        private final String name;
        private final Vertx vertx;
        private AtomicBoolean turned = new AtomicBoolean(true);
        private long asked = System.nanoTime();

        EventLoop(String name, Vertx vertx) {
            this.name = name;
            this.vertx = vertx;
        }

        boolean turns() {
            if (turned.get()) {
                AtomicBoolean next = new AtomicBoolean();
                turned = next;
                asked = System.nanoTime();
                vertx.runOnContext(now -> next.set(true));
                return true;
            }
            return System.nanoTime() - asked < LOOP.toNanos();
        }
    }

    /**
     * Begins.
     *
     * @param loops event loops, each by what it is called when it stands still
     */
    ThreadWatchdog(Stages stages, Map<String, Vertx> loops) {
        this.stages = stages;
        this.loops = loops.entrySet().stream()
                .map(loop -> new EventLoop(loop.getKey(), loop.getValue()))
                .toList();
        this.worker = new Worker(
                "watchdog",
                OWN,
                PACE,
                Duration.ZERO,
                this::look,
                fault -> stages.events()
                        .emit(Event.warn("internal_fault").reason("thread watchdog has failed: " + fault)));
        worker.start();
    }

    /** The threads that stand still, each with how. Never blocks; any thread. */
    Map<String, String> faults() {
        return worker.heartbeat()
                .fault(System.nanoTime())
                .map(silent -> Map.of("watchdog", "has not looked at the others for a while"))
                .orElse(stuck);
    }

    private Duration look() {
        Map<String, String> found = new TreeMap<>(stages.faults());
        if (!stages.sharing().isChecking()) {
            found.put(PROBE_LOOP, "has not turned for a while");
        }
        for (EventLoop loop : loops) {
            if (!loop.turns()) {
                found.put(loop.name, "has not answered for " + LOOP.toSeconds() + " s");
            }
        }
        // Twice: after a machine was suspended, all of them seem to have stood still.
        Map<String, String> now = new TreeMap<>(found);
        now.keySet().retainAll(suspected.keySet());
        suspected = found;
        tell(stuck, now);
        stuck = Map.copyOf(now);
        return PACE;
    }

    private void tell(Map<String, String> before, Map<String, String> now) {
        now.forEach((name, how) -> {
            if (!before.containsKey(name)) {
                stages.events().emit(Event.error("thread_stuck").reason("thread " + name + " " + how));
            }
        });
        before.forEach((name, how) -> {
            if (!now.containsKey(name)) {
                stages.events().emit(Event.info("thread_unstuck").reason("thread " + name + " is at work again"));
            }
        });
    }

    @Override
    public void close() {
        worker.close();
    }
}
