package org.bolabaden.outrider.core.haproxy.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.bolabaden.outrider.core.haproxy.HaproxyProcess;
import org.bolabaden.outrider.core.haproxy.desired.HaproxyConfigLocator;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeSocket;
import org.bolabaden.outrider.core.haproxy.socket.Ticker;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;

/** A real HAProxy and an applier that drives it, whose events are recorded. Closing stops both. */
public final class DrivenHaproxy implements AutoCloseable {
    public final HaproxyProcess haproxy;
    public final HaproxyReconcileLoop reconcileLoop;
    final List<Event> events = new CopyOnWriteArrayList<>();
    final List<Long> applied = new CopyOnWriteArrayList<>();
    final AtomicInteger drifts = new AtomicInteger();
    private final AtomicLong skipped = new AtomicLong();

    public DrivenHaproxy(HaproxyProcess haproxy) {
        this(haproxy, actual -> 0);
    }

    DrivenHaproxy(HaproxyProcess haproxy, HaproxyReconcileLoop.FirstContactListener meeting) {
        this.haproxy = haproxy;
        ReconcileMetricsListener listener = new ReconcileMetricsListener() {
            @Override
            public void applied(long sequence, Duration sinceCause, int commands) {
                applied.add(sequence);
            }

            @Override
            public void drift(int settings) {
                drifts.addAndGet(settings);
            }
        };
        reconcileLoop =
                reconcileLoop(haproxy.runtime(), Optional.empty(), events::add, listener, meeting, new Ticker() {
                    @Override
                    public long nanos() {
                        return System.nanoTime() + skipped.get();
                    }

                    @Override
                    public void sleep(long nanos) {
                        Ticker.SYSTEM.sleep(nanos);
                    }
                });
        reconcileLoop.start();
    }

    /** Returns an applier that reads no haproxy.cfg, and does not follow up on sessions after a switch. */
    public static HaproxyReconcileLoop reconcileLoop(
            RuntimeSocket socket,
            EventSink events,
            ReconcileMetricsListener listener,
            HaproxyReconcileLoop.FirstContactListener meeting) {
        return reconcileLoop(socket, Optional.empty(), events, listener, meeting, Ticker.SYSTEM);
    }

    static HaproxyReconcileLoop reconcileLoop(
            RuntimeSocket socket,
            Optional<ServerOverridesFile> overrides,
            EventSink events,
            ReconcileMetricsListener listener,
            HaproxyReconcileLoop.FirstContactListener meeting,
            Ticker ticker) {
        return new HaproxyReconcileLoop(
                socket,
                new HaproxyConfigLocator(Optional.empty(), List.of()),
                overrides,
                events,
                listener,
                meeting,
                PrimaryFailoverListener.NONE,
                ticker);
    }

    /** Moves the applier's clock forward. */
    void skip(Duration time) {
        skipped.addAndGet(time.toNanos());
        reconcileLoop.readNow();
    }

    /** Submits the plan, and waits until the applier reports it as applied. */
    public void apply(Plan plan) {
        reconcileLoop.submit(plan);
        eventually(() -> assertThat(applied).contains(plan.sequence()));
    }

    /** The names of the events, in their order. */
    List<String> names() {
        return events.stream().map(Event::name).toList();
    }

    public static void eventually(ThrowingRunnable assertion) {
        Awaitility.await()
                .atMost(Duration.ofSeconds(30))
                .pollInterval(Duration.ofMillis(10))
                .untilAsserted(assertion);
    }

    @Override
    public void close() {
        reconcileLoop.close();
        haproxy.close();
    }
}
