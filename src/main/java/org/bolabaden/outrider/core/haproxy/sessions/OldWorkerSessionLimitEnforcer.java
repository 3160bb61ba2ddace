package org.bolabaden.outrider.core.haproxy.sessions;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.MasterSocket;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeSocket;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;

/**
 * Holds HAProxy's old workers to the {@link OldWorkerSessionLimits}: after each reload, and every half minute while
 * there are any.
 */
public final class OldWorkerSessionLimitEnforcer {
    // By then the master listens again, and the short requests of the newest old worker are answered.
    private static final long AFTER_RELOAD = Duration.ofSeconds(2).toNanos();
    private static final long PERIOD = Duration.ofSeconds(30).toNanos();

    private final RuntimeSocket socket;
    private final OldWorkerClient workers;
    private final EventSink events;
    private OldWorkerSessionLimits limits = new OldWorkerSessionLimits();
    // True at first, since reloads before Outrider's start may have left workers.
    private final AtomicBoolean reloaded = new AtomicBoolean(true);
    private OptionalLong dueAt = OptionalLong.empty();

    public OldWorkerSessionLimitEnforcer(RuntimeSocket socket, MasterSocket master, EventSink events) {
        this.socket = socket;
        this.workers = new OldWorkerClient(master);
        this.events = events;
    }

    /** Records that a reload may have left an old worker behind. Any thread may call it. */
    void reloaded() {
        reloaded.set(true);
    }

    /** Sweeps if that is due, and returns the nanoseconds until the next sweep. Confined to one thread. */
    long sweepIfDue(long now) {
        if (reloaded.getAndSet(false)) {
            dueAt = OptionalLong.of(now + Math.min(dueIn(now), AFTER_RELOAD));
        }
        if (dueIn(now) <= 0) {
            dueAt = sweep(now) ? OptionalLong.of(now + PERIOD) : OptionalLong.empty();
        }
        return dueIn(now);
    }

    private long dueIn(long now) {
        return dueAt.isPresent() ? dueAt.getAsLong() - now : Long.MAX_VALUE;
    }

    /** Returns true if old workers may be left. */
    private boolean sweep(long now) {
        try {
            List<Long> old = workers.master().processes().oldWorkers();
            if (old.isEmpty()) {
                limits = new OldWorkerSessionLimits();
                return false;
            }
            ActualState current = ActualState.read(socket);
            for (OldWorkerSessionLimits.Cut cut :
                    limits.cuts(workers.sessions(old, current.worker().pid()), current.servers(), now)) {
                workers.shut(cut.worker(), cut.sessions());
                events.emit(event(cut));
            }
        } catch (IOException silent) {
            // HaproxyReconcileLoop reports a HAProxy that does not answer, and the next sweep asks again.
        }
        return true;
    }

    private static Event event(OldWorkerSessionLimits.Cut cut) {
        return Event.info("old_sessions_cut")
                .reason("sessions cut in HAProxy's old worker " + cut.worker() + ": "
                        + cut.sessions().size() + ", because " + cut.why());
    }
}
