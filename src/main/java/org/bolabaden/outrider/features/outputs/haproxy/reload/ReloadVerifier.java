package org.bolabaden.outrider.features.outputs.haproxy.reload;

import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import org.bolabaden.outrider.core.haproxy.socket.HaproxyProcessList;
import org.bolabaden.outrider.core.haproxy.socket.MasterSocket;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeSocket;
import org.bolabaden.outrider.core.haproxy.socket.Ticker;
import org.bolabaden.outrider.core.haproxy.socket.WorkerInfo;
import org.bolabaden.outrider.core.haproxy.sync.HaproxyReconcileLoop;

/**
 * Waits for the new worker of a reload. An answering socket proves nothing: the old worker answers too, and commands
 * sent to it during the reload are lost. So the verifier compares process ids, and waits until the reconcile loop has
 * read the new worker.
 */
final class ReloadVerifier {
    private static final long POLL_NANOS = 2_000_000;
    // The reconcile loop is woken this often in case it found the old worker again; reading 1,000 servers takes some 10
    // ms.
    private static final long WAKE_NANOS = 25_000_000;

    private static final long MASTER_NANOS = 3_000_000_000L;

    private final Optional<RuntimeSocket> runtime;
    private final Optional<MasterSocket> master;
    private final BooleanSupplier stopped;
    private final Ticker ticker;
    private final long began;
    private final Optional<WorkerInfo> workerBefore;
    private final Optional<HaproxyProcessList> processesBefore;

    /**
     * Records HAProxy's processes before the reload. A socket is empty if it is not configured.
     *
     * @param stopped tells whether Outrider is stopping; nothing is waited for then
     */
    ReloadVerifier(
            Optional<RuntimeSocket> runtime, Optional<MasterSocket> master, BooleanSupplier stopped, Ticker ticker) {
        this.ticker = ticker;
        this.began = ticker.nanos();
        this.runtime = runtime;
        this.master = master;
        this.stopped = stopped;
        this.workerBefore = worker();
        this.processesBefore = masterOf(workerBefore.isPresent());
    }

    /** Asks the master for its processes, with retries: just after a start or reload only the worker listens. */
    private Optional<HaproxyProcessList> masterOf(boolean workerAnswers) {
        long end = ticker.nanos() + MASTER_NANOS;
        Optional<HaproxyProcessList> found = processes();
        while (found.isEmpty() && master.isPresent() && workerAnswers && ticker.nanos() - end < 0 && !ended()) {
            ticker.sleep(POLL_NANOS);
            found = processes();
        }
        return found;
    }

    private boolean ended() {
        return stopped.getAsBoolean() || Thread.currentThread().isInterrupted();
    }

    /** Returns true if HAProxy was not running before the reload, as far as its sockets tell. */
    boolean wasNotRunning() {
        boolean askable = runtime.isPresent() || master.isPresent();
        return askable && workerBefore.isEmpty() && processesBefore.isEmpty();
    }

    boolean masterAnswers() {
        return processesBefore.isPresent();
    }

    /** Returns true if a socket can tell of new workers; otherwise only the reload command's exit status is known. */
    boolean visible() {
        return runtime.isPresent() || masterAnswers();
    }

    /**
     * Waits for a new worker.
     *
     * @param end {@code Ticker.nanos()} when to give up
     * @return its process id; empty: none came up in time
     * @throws ReloadFailedException when the master says that there will be none
     */
    OptionalLong await(long end) throws ReloadFailedException {
        OptionalLong found = find();
        while (found.isEmpty() && pause(end)) {
            found = find();
        }
        return found;
    }

    /**
     * Waits until the new worker answers and the reconcile loop has proven a plan on it.
     *
     * @param pid the new worker
     * @param reconcileLoop makes the worker match the plan, if present
     * @param end the {@code Ticker.nanos()} at which to give up
     * @return what could not be proven in time; empty if everything was
     */
    Optional<String> prove(long pid, Optional<HaproxyReconcileLoop> reconcileLoop, long end) {
        if (reconcileLoop.isPresent()) {
            return follows(reconcileLoop.get(), pid, end)
                    ? Optional.empty()
                    : Optional.of("HAProxy has reloaded, but its new worker " + pid
                            + " is not yet confirmed to have the intended server states and weights");
        }
        return runtime.isEmpty() || answers(pid, end)
                ? Optional.empty()
                : Optional.of("HAProxy's new worker " + pid + " does not answer at " + runtime.get());
    }

    private boolean answers(long pid, long end) {
        while (worker().filter(worker -> worker.pid() == pid).isEmpty()) {
            if (!pause(end)) {
                return false;
            }
        }
        return true;
    }

    private OptionalLong find() throws ReloadFailedException {
        if (processesBefore.isPresent()) {
            Optional<HaproxyProcessList> now = processes();
            return now.isEmpty() ? OptionalLong.empty() : find(processesBefore.get(), now.get());
        }
        return worker().filter(this::isNew)
                .map(WorkerInfo::pid)
                .map(OptionalLong::of)
                .orElse(OptionalLong.empty());
    }

    private static OptionalLong find(HaproxyProcessList before, HaproxyProcessList now) throws ReloadFailedException {
        if (now.failed() > before.failed()) {
            throw new ReloadFailedException(
                    "HAProxy refused the file and keeps its previous configuration; its log" + " says why");
        }
        return now.workers().stream()
                .mapToLong(Long::longValue)
                .filter(pid -> !before.pids().contains(pid))
                .findFirst();
    }

    /** Returns true if the worker is new. The uptime counts too, since a restarted container may reuse the pid. */
    private boolean isNew(WorkerInfo now) {
        return workerBefore.isEmpty()
                || now.pid() != workerBefore.get().pid()
                || now.uptimeSeconds() < workerBefore.get().uptimeSeconds();
    }

    private boolean follows(HaproxyReconcileLoop reconcileLoop, long pid, long end) {
        long wakeAt = ticker.nanos();
        while (!reconcileLoop.followed(pid)) {
            if (ticker.nanos() - wakeAt >= 0) {
                reconcileLoop.readNowFor(pid);
                wakeAt = ticker.nanos() + WAKE_NANOS;
            }
            if (!pause(end)) {
                return false;
            }
        }
        return true;
    }

    /** Waits briefly before the next poll, or returns false if the time is up or Outrider is stopping. */
    private boolean pause(long end) {
        if (ticker.nanos() - end >= 0 || ended()) {
            return false;
        }
        // A reload that takes seconds is not slowed down further by five hundred requests in each.
        ticker.sleep(Math.clamp((ticker.nanos() - began) / 50, POLL_NANOS, WAKE_NANOS));
        return true;
    }

    private Optional<WorkerInfo> worker() {
        return query(runtime, socket -> WorkerInfo.parse(socket.ask("show info").getFirst()));
    }

    private Optional<HaproxyProcessList> processes() {
        return query(master, MasterSocket::processes);
    }

    private interface Query<S, T> {
        T of(S socket) throws IOException;
    }

    private static <S, T> Optional<T> query(Optional<S> socket, Query<S, T> request) {
        try {
            return socket.isEmpty() ? Optional.empty() : Optional.of(request.of(socket.get()));
        } catch (IOException notNow) {
            return Optional.empty();
        }
    }
}
