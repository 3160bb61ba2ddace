package org.bolabaden.outrider.core.haproxy.sessions;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.bolabaden.outrider.core.haproxy.socket.MasterSocket;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.socket.Ticker;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.events.Fault;
import org.bolabaden.outrider.support.events.Faults;
import org.jspecify.annotations.Nullable;

/** Cuts sessions in HAProxy's old workers. It reports once when they cannot be reached, and when that has ended. */
final class OldWorkerSessionCloser {
    // A master that has just started or reloaded refuses connections for a moment.
    private static final long TIMEOUT = Duration.ofSeconds(3).toNanos();

    private final MasterSocketLocator masters;
    private final Ticker ticker;
    // The time of the last reload; null if there was none since HAProxy started.
    private final AtomicReference<@Nullable Long> reloadedAt = new AtomicReference<>();
    private volatile Optional<UnreachableOldWorkers> fault = Optional.empty();
    private final Faults reported;
    private long worker;
    private Set<Long> oldWorkers = Set.of();
    private boolean reached;
    private boolean troubled;
    private long troubledSince;

    OldWorkerSessionCloser(MasterSocketLocator masters, EventSink events, Ticker ticker) {
        this.ticker = ticker;
        this.masters = masters;
        this.reported = new Faults(events);
    }

    /** Records that a reload has left an old worker behind. Any thread may call it. */
    void reloaded() {
        reloadedAt.set(ticker.nanos());
    }

    /** Returns the old workers that the last search could not reach. Any thread may call it. */
    Optional<UnreachableOldWorkers> fault() {
        return fault;
    }

    /**
     * Closes the sessions to servers that must have none, such as a former primary, in the HAProxy workers left over
     * from reloads. Confined to one thread.
     *
     * @param current the process id of the current worker
     * @param up whether the current worker answers; only then is a silent master reported
     * @return the sessions found; without a usable master socket, an empty result that counts as complete, since
     *     retrying cannot help
     */
    OldWorkerClient.Found cut(Predicate<ServerRef> stale, long current, boolean up) {
        if (up) {
            follow(current);
        }
        reached = false;
        try {
            Optional<MasterSocket> master = masters.of(worker);
            if (master.isEmpty()) {
                unreached(Optional.empty(), up);
                return new OldWorkerClient.Found(Map.of(), true);
            }
            OldWorkerClient.Found found = new OldWorkerClient(master.get()).cut(stale, current);
            reached = true;
            end();
            return found;
        } catch (IOException failure) {
            unreached(Optional.of(failure), up);
            return new OldWorkerClient.Found(Map.of(), !masters.hasWorked(worker));
        }
    }

    /** A new worker without a recent reload means that HAProxy has restarted, which leaves no old worker. */
    private void follow(long current) {
        if (worker != 0 && current != worker) {
            long now = ticker.nanos();
            reloadedAt.updateAndGet(at -> at != null && now - at < TIMEOUT ? at : null);
        }
        worker = current;
    }

    /** Describes the number of sessions cut in old workers, for the log. */
    String describe(int sessions) {
        return reached
                ? sessions + " in old workers"
                : "none closed in old workers, which cannot be reached without haproxy.master_socket";
    }

    private void unreached(Optional<IOException> failure, boolean up) {
        if (!up) {
            troubled = false;
            return;
        }
        Optional<SortedSet<Long>> running = masters.processes().oldWorkers(worker, oldWorkers);
        oldWorkers = running.<Set<Long>>map(Set::copyOf).orElse(Set.of());
        boolean left = running.isPresent() ? !oldWorkers.isEmpty() : reloadedAt.get() != null;
        long now = ticker.nanos();
        // A configured socket that fails is worth an event before any reload.
        if (!left && !masters.isConfigured()) {
            end();
        } else if (!troubled) {
            troubled = true;
            troubledSince = now;
        } else if (now - troubledSince >= TIMEOUT) {
            UnreachableOldWorkers workers = UnreachableOldWorkers.of(running, failure);
            fault = Optional.of(workers).filter(_ -> left);
            reported.set(Fault.of(Event.warn("old_workers_unreachable")
                    .reason(workers.obstacle() + ", so sessions in old workers stay connected to a former primary. "
                            + workers.remedy())));
        }
    }

    private void end() {
        troubled = false;
        fault = Optional.empty();
        reported.clear();
    }
}
