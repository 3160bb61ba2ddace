package org.bolabaden.outrider.core.health.probe.engine;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.bolabaden.outrider.core.config.OutboundAddressPolicy;
import org.bolabaden.outrider.core.health.probe.ProbeListener;
import org.bolabaden.outrider.core.health.probe.ProbeSettings;
import org.bolabaden.outrider.core.health.probe.socket.CheckSocketSelector;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;

/**
 * The one thread that runs all checks. Each iteration waits for sockets, reads what has arrived, handles deadlines, and
 * starts the checks that are due. In this order, a response that came while the process was paused (garbage collection,
 * a suspended machine) counts although its deadline has passed. Running checks also get the lost time back.
 */
final class ProbeLoop implements Runnable {
    /** An idle loop still iterates this often, as a sign of life. */
    private static final long MAX_SLEEP = TimeUnit.SECONDS.toNanos(1);

    /** While checks are running the loop iterates this often, so that lost time is noticed while it is small. */
    private static final long MAX_WAIT = TimeUnit.MILLISECONDS.toNanos(100);

    /** If an iteration loses less time than this, the checks' deadlines are not extended. */
    private static final long NEGLIGIBLE = TimeUnit.MILLISECONDS.toNanos(5);

    /**
     * A large direct buffer that any check may use during one call; one is enough, since one thread runs all checks.
     */
    final ByteBuffer scratch = ByteBuffer.allocateDirect(TlsConnection.MAX_READ);

    // Work that other threads hand to the probe loop. The queue needs no limit: schedules come one at a time, and each
    // check has at most one lookup or handshake pending.
    private final Queue<Runnable> inbox = new ConcurrentLinkedQueue<>();
    private final Executor workers;
    private final Resolver resolver;

    private final ForbiddenBackendAddressDetector proxied;

    private final ProbeCounters counters;
    private final FaultLogThrottle bugs;
    private final CheckScheduler checks;
    final TlsContexts tls;

    private volatile boolean closed;
    private volatile CheckSocketSelector sockets;
    private long lastAwake;

    ProbeLoop(
            ProbeSettings settings,
            ProbeThreadPools workers,
            ProbeListener listener,
            ProbeCounters counters,
            EventSink events)
            throws IOException {
        this.workers = workers.tls();
        this.tls = new TlsContexts(settings.tls());
        FileDescriptorShortage shortage = new FileDescriptorShortage();
        BlockingHostNameResolver names = workers.names();
        OutboundAddressPolicy policy = settings.addresses();
        this.resolver = resolver(workers, name -> policy.require(name, names.resolve(name)), shortage, this::moved);
        this.proxied = new ForbiddenBackendAddressDetector(
                resolver(
                        workers,
                        name -> policy.requireForProxies(names.resolve(name)),
                        shortage,
                        (host, addresses) -> {}),
                policy);
        this.counters = counters;
        this.bugs = new FaultLogThrottle(events);
        this.sockets = CheckSocketSelector.open();

        ResultDispatcher dispatcher = new ResultDispatcher(listener, events);
        this.checks = new CheckScheduler(
                settings.maxConcurrent(),
                this,
                resolver,
                proxied,
                workers.runner(),
                dispatcher,
                new ResourceLimitReporter(events, counters, shortage));
    }

    private Resolver resolver(
            ProbeThreadPools workers,
            BlockingHostNameResolver names,
            FileDescriptorShortage shortage,
            Resolver.Moves moves) {
        return new Resolver(
                names, shortage, workers.lookups(), workers.slowLookups(), this::post, System::nanoTime, moves);
    }

    @Override
    public void run() {
        lastAwake = now();
        Throwable broken = null;
        while (!closed) {
            try {
                if (broken != null) {
                    reportFailure(broken);
                    restart();
                    broken = null;
                }
                iterate();
            } catch (Throwable bug) {
                // Errors are caught too, since without this loop no dead backend would be noticed. The report and the
                // restart come after a pause, inside the try, as both may fail for the same reason (no memory, no
                // descriptor).
                broken = bug;
                LockSupport.parkNanos(MAX_SLEEP);
            }
        }
        checks.close();
        closeSockets();
    }

    private void moved(String host, List<InetAddress> addresses) {
        checks.moved(host, addresses);
    }

    /** Any thread: runs the action on the loop. */
    void post(Runnable action) {
        inbox.add(action);
        sockets.wakeup();
    }

    RunningChecks running() {
        return checks.running();
    }

    CheckSchedule schedule() {
        return checks.schedule();
    }

    /** Makes the loop end. Any thread may call it. */
    void close() {
        closed = true;
        sockets.wakeup();
    }

    /** Returns {@link System#nanoTime()}. */
    long now() {
        return System.nanoTime();
    }

    CheckSocketSelector sockets() {
        return sockets;
    }

    /** Runs the work off the loop and then {@link CheckConnection#ready}; the deadline stands still meanwhile. */
    void offLoop(CheckConnection connection, Runnable work) {
        long left = running().suspend(connection);
        workers.execute(() -> {
            try {
                work.run();
            } finally {
                post(() -> running().resume(connection, left));
            }
        });
    }

    private void iterate() throws IOException {
        long max = running().open() > 0 ? MAX_WAIT : MAX_SLEEP;
        long millis = (checks.idle(now(), max) + 999_999) / 1_000_000;
        sockets.select(millis);
        long now = now();
        long lost = now - lastAwake - TimeUnit.MILLISECONDS.toNanos(millis);
        lastAwake = now;
        if (lost > NEGLIGIBLE) {
            checks.extendDeadlines(lost);
        }
        for (Runnable work = inbox.poll(); work != null; work = inbox.poll()) {
            work.run();
        }
        checks.run(now);
        counters.iterated(now, checks.schedule().size(), running().open());
    }

    /** Replaces the scheduled checks, and forgets the host names that they no longer use. */
    void schedule(List<PreparedCheck> preparedChecks) {
        checks.schedule().replace(preparedChecks, now());
        Set<String> names = HashSet.newHashSet(preparedChecks.size());
        preparedChecks.forEach(prepared -> prepared.hosts().forEach(names::add));
        preparedChecks.forEach(prepared -> prepared.proxied().ifPresent(names::add));
        resolver.retain(names);
        proxied.retain(names);
    }

    /** Continues a check whose socket is ready. */
    void ready(CheckConnection connection) {
        try {
            connection.ready();
        } catch (RuntimeException bug) {
            reportFailure(bug);
            checks.drop(connection.scheduled, now());
        }
    }

    private void restart() throws IOException {
        checks.restart(now());
        closeSockets();
        sockets = CheckSocketSelector.open();
        lastAwake = now();
    }

    private void closeSockets() {
        try {
            sockets.close();
        } catch (IOException e) {
            reportFailure(e);
        }
    }

    private void reportFailure(Throwable bug) {
        bugs.seen(Event.error("probe_loop_failed").reason(bug.toString()), now());
    }
}
