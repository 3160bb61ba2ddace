package org.bolabaden.outrider.core.haproxy.sync;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.bolabaden.outrider.core.haproxy.socket.WorkerInfo;
import org.jspecify.annotations.Nullable;

/**
 * Which of HAProxy's workers has answered the {@code PassiveChecks}. While they find the same one at least twice a
 * second, the reconcile loop does not ask for it. One thread reports, and the reconcile loop's thread asks.
 */
public final class HaproxyWorkerPidTracker {
    private final Runnable wakeApplier;
    private final AtomicReference<@Nullable IOException> timeout = new AtomicReference<>();
    private volatile Optional<Long> pid = Optional.empty();

    HaproxyWorkerPidTracker(Runnable wakeApplier) {
        this.wakeApplier = wakeApplier;
    }

    /** Takes the worker that has answered; empty if none has, or if the next reading will not come soon. */
    public void saw(Optional<WorkerInfo> worker) {
        Optional<Long> before = pid;
        pid = worker.map(WorkerInfo::pid);
        if (before.isPresent() && !before.equals(pid)) {
            wakeApplier.run();
        }
    }

    /** Takes a failed reading. A timeout is passed on, so that the reconcile loop need not wait for one of its own. */
    public void failed(IOException why) {
        if (why instanceof SocketTimeoutException && pid.isPresent()) {
            timeout.set(why);
        }
        saw(Optional.empty());
    }

    /** Returns true if the reconcile loop is woken when that worker no longer answers. */
    boolean covers(long worker) {
        return pid.equals(Optional.of(worker));
    }

    /** Throws the timeout of a reading, once. */
    void throwTimeout() throws IOException {
        IOException found = timeout.getAndSet(null);
        if (found != null) {
            throw found;
        }
    }
}
