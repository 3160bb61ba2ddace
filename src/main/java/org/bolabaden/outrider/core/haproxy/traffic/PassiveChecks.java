package org.bolabaden.outrider.core.haproxy.traffic;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeSocket;
import org.bolabaden.outrider.core.haproxy.socket.SocketMisconfiguration;
import org.bolabaden.outrider.core.haproxy.socket.WorkerInfo;
import org.bolabaden.outrider.core.haproxy.sync.DryRunChanges;
import org.bolabaden.outrider.core.haproxy.sync.DryRunCommandReporter;
import org.bolabaden.outrider.core.haproxy.sync.HaproxyReconcileLoop;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.observe.PeriodicWorker;
import org.bolabaden.outrider.support.observe.ResponseCounts;
import org.bolabaden.outrider.support.observe.TimerCoalescer;
import org.bolabaden.outrider.support.observe.Trigger;

/**
 * Reads HAProxy's counters several times a second on its own thread, because clients' requests meet a fault before a
 * check does. A sign of a fault only has the backend checked at once.
 *
 * <p>A reading costs HAProxy and us time that grows with the number of servers, so the pause is a hundred times as long
 * as the quicker of the last two readings took, and at least 100 ms. Once no counter has moved for ten readings, it is
 * at least half a second.
 *
 * <p>Each reading also tells which worker answers, which spares the {@link HaproxyReconcileLoop} its own request.
 */
public final class PassiveChecks implements Stage {
    private static final long MIN_PAUSE = Duration.ofMillis(100).toNanos();
    private static final long IDLE_PAUSE = Duration.ofMillis(500).toNanos();
    private static final int IDLE_READINGS = 10;
    private static final long MAX_PAUSE = Duration.ofSeconds(2).toNanos();
    private static final int SHARE = 100;
    private static final int SHARE_WHILE_TIMING = 10;
    private static final Duration MAX_ITERATION = Duration.ofMinutes(1);
    private static final Duration LAST_READING = Duration.ofSeconds(2);

    private final ServerCountersReader reader;
    private final HaproxyReconcileLoop reconcileLoop;
    private final TrafficCountersListener listener;
    private final BackendResponseCounter responses;
    private final TriggeredHealthCheckRateLimiter rateLimiter = new TriggeredHealthCheckRateLimiter();
    private final DryRunObserver observer = new DryRunObserver();
    private final PeriodicWorker worker;
    private Map<String, ServerCounters> before = Map.of();
    private int unmoved;
    private long pause = MIN_PAUSE;
    private long tookBefore = Long.MAX_VALUE;

    /**
     * Creates the passive checks of HAProxy's counters; {@link #start()} begins the work.
     *
     * @param reconcileLoop knows whether HAProxy answers, and which backend each server stands for
     */
    public PassiveChecks(
            RuntimeSocket socket,
            HaproxyReconcileLoop reconcileLoop,
            TrafficCountersListener listener,
            EventSink events) {
        this.reader = new ServerCountersReader(socket);
        this.reconcileLoop = reconcileLoop;
        this.listener = listener;
        this.responses = new BackendResponseCounter(listener);
        this.worker = new PeriodicWorker(
                "haproxy-passive-checks",
                MAX_ITERATION,
                Duration.ofNanos(MAX_PAUSE),
                LAST_READING,
                this::iterate,
                bug -> events.emit(Event.error("haproxy_traffic_fault").reason(bug.toString())));
    }

    private Duration iterate() {
        long began = System.nanoTime();
        Map<String, ServerCounters> earlier = before;
        Optional<WorkerInfo> answering = Optional.empty();
        Optional<DryRunChanges> withheld = reconcileLoop.withheld().map(DryRunCommandReporter::changes);
        try {
            answering = poll(began);
        } catch (IOException gone) {
            reconcileLoop.pidTracker().failed(gone);
            // The reconcile loop reports the outage. The old counters are dropped, since the next worker starts its
            // own.
            before = Map.of();
        }
        long took = System.nanoTime() - began;
        responses.read(
                earlier,
                before,
                reconcileLoop.reading().bound(),
                reader.threadGroups(),
                Instant.now().minusNanos(took));
        withheld.ifPresent(changes -> {
            observer.read(changes, earlier, before, reader.threadGroups(), Instant.now());
            observer.unreadable(whyUnread(), Instant.now());
        });
        unmoved = before.equals(earlier) ? Math.min(unmoved + 1, IDLE_READINGS) : 0;
        // One reading that meets a garbage collection would otherwise make the reconcile loop ask for the worker
        // itself.
        long quicker = Math.min(took, tookBefore);
        tookBefore = took;
        int share = observer.awaitsConfirmation() ? SHARE_WHILE_TIMING : SHARE;
        pause = Math.clamp(quicker * share, unmoved < IDLE_READINGS ? MIN_PAUSE : IDLE_PAUSE, MAX_PAUSE);
        reconcileLoop.pidTracker().saw(pause <= IDLE_PAUSE ? answering : Optional.empty());
        return pause == IDLE_PAUSE ? TimerCoalescer.pause(Duration.ofNanos(pause)) : Duration.ofNanos(pause);
    }

    private Optional<String> whyUnread() {
        return Optional.of(reconcileLoop
                        .socketFault()
                        .map(SocketMisconfiguration::why)
                        .orElse("HAProxy does not answer on its runtime socket"))
                .filter(_ -> reconcileLoop.reading().isSilent());
    }

    private Optional<WorkerInfo> poll(long now) throws IOException {
        Map<String, BackendId> bound = reconcileLoop.reading().bound();
        if (bound.isEmpty()) {
            before = Map.of();
            return Optional.empty();
        }
        Map<String, ServerCounters> earlier = before;
        before = reader.read(bound.keySet());
        before.forEach((server, counters) -> {
            ServerCounters then = earlier.get(server);
            BackendId backend = bound.get(server);
            if (then != null && backend != null) {
                rateLimiter
                        .worthACheck(backend, then, counters, now)
                        .ifPresent(signal -> listener.suspected(backend, signal));
            }
        });
        rateLimiter.forget(now);
        return reader.worker();
    }

    /**
     * Returns the last response counts of the backends that have had HTTP requests, if there is a reading. Thread-safe.
     */
    public Optional<Map<BackendId, ResponseCounts>> responses() {
        return responses.counts();
    }

    public DryRunObserver observer() {
        return observer;
    }

    @Override
    public List<PeriodicWorker> workers() {
        return List.of(worker);
    }

    public Trigger changes() {
        return responses.changes();
    }
}
