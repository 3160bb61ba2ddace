package org.bolabaden.outrider.apply.haproxy.sessions;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.bolabaden.outrider.apply.haproxy.socket.MasterSocket;
import org.bolabaden.outrider.apply.haproxy.socket.ServerRef;
import org.bolabaden.outrider.apply.haproxy.socket.Ticker;
import org.bolabaden.outrider.support.observe.Event;
import org.bolabaden.outrider.support.observe.EventSink;
import org.bolabaden.outrider.support.observe.TrackedFault;

/** Cuts sessions in HAProxy's old workers. It reports once when they cannot be reached, and when they can again. */
final class OldWorkerSessionCloser {
    // A master that has just started or reloaded refuses connections for a moment.
    private static final long TIMEOUT = Duration.ofSeconds(3).toNanos();

    private final Optional<MasterSocket> master;
    private final Optional<OldWorkerClient> workers;
    private final Ticker ticker;
    private final AtomicBoolean reloaded = new AtomicBoolean();
    private boolean silent;
    private long silentSince;
    private final TrackedFault unreachable;

    OldWorkerSessionCloser(Optional<MasterSocket> master, EventSink events, Ticker ticker) {
        this.ticker = ticker;
        this.master = master;
        this.workers = master.map(OldWorkerClient::new);
        this.unreachable = new TrackedFault(events);
    }

    /** Records that a reload has left an old worker behind. Any thread may call it. */
    void reloaded() {
        reloaded.set(true);
    }

    /**
     * Closes the sessions to servers that must have none, such as a former primary, in the HAProxy workers left over
     * from reloads. Confined to one thread.
     *
     * @param current the process id of the current worker
     * @param up whether the current worker answers; only then is a silent master reported
     * @return the sessions found; without a master socket, an empty result that counts as complete, since retrying
     *     cannot help
     */
    OldWorkerClient.Found cut(Predicate<ServerRef> stale, long current, boolean up) {
        if (workers.isEmpty()) {
            if (reloaded.get()) {
                report("haproxy.master_socket is not set, so sessions in the workers"
                        + " that a reload left behind stay connected to a former primary");
            }
            return new OldWorkerClient.Found(Map.of(), true);
        }
        try {
            OldWorkerClient.Found found = workers.get().cut(stale, current);
            silent = false;
            unreachable.ends(() -> Event.info("old_workers_reachable").reason("HAProxy's master answers again"));
            return found;
        } catch (IOException unreachable) {
            unreachable(unreachable, up);
            return new OldWorkerClient.Found(Map.of(), false);
        }
    }

    /** Describes the number of sessions cut in old workers, for the log. */
    String describe(int sessions) {
        return master.isEmpty()
                ? "none closed in old workers, which cannot be reached without haproxy.master_socket"
                : sessions + " in old workers";
    }

    private void unreachable(IOException why, boolean up) {
        long now = ticker.nanos();
        if (!silent || !up) {
            silent = up;
            silentSince = now;
        } else if (now - silentSince >= TIMEOUT) {
            report(why.getMessage() + ", so sessions in old workers stay connected to a former primary");
        }
    }

    private void report(String reason) {
        unreachable.begins(() -> Event.warn("old_workers_unreachable").reason(reason));
    }
}
