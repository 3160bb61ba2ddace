package org.bolabaden.outrider.probe;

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
import org.bolabaden.outrider.observe.Event;
import org.bolabaden.outrider.observe.EventSink;
import org.bolabaden.outrider.probe.socket.CheckSockets;
import org.bolabaden.outrider.registry.AddressRule;

/**
 * The one thread that does everything: it waits for sockets, reads what is there, then looks at deadlines, then starts
 * what is due. In this order, so that an answer which came while we were kept from running (a collection of garbage, a
 * suspended machine) counts although its deadline has passed; and everything in flight gets the lost time back.
 */
final class ProbeLoop implements Runnable {
    /** It comes round this often with nothing to do, as a sign of life. */
    private static final long LONGEST_SLEEP = TimeUnit.SECONDS.toNanos(1);

    /** With checks in flight more often, so that lost time is noticed while it is small. */
    private static final long LONGEST_WAIT = TimeUnit.MILLISECONDS.toNanos(100);

    /** Time lost in one turn that is not worth giving back. */
    private static final long NEGLIGIBLE = TimeUnit.MILLISECONDS.toNanos(5);

    /** A large direct buffer for the length of a call; one for all, as one thread does all. */
    final ByteBuffer scratch = ByteBuffer.allocateDirect(TlsConnection.LARGEST_READ);

    // Bounded by who asks: schedules are made one after the other, and of each check one look-up or handshake comes
    // back.
    private final Queue<Runnable> inbox = new ConcurrentLinkedQueue<>();
    private final Executor workers;
    private final Resolver resolver;

    private final ProxiedNames proxied;

    private final ProbeCounters counters;
    private final OncePerMinute bugs;
    final CheckScheduler checks;
    final TlsContexts tls;

    private volatile boolean closed;
    private volatile CheckSockets sockets;
    private long lastAwake;

    ProbeLoop(ProbeSettings settings, Workers workers, ProbeListener listener, ProbeCounters counters, EventSink events)
            throws IOException {
        this.workers = workers.tls();
        this.tls = new TlsContexts(settings.tls());
        DescriptorShortage shortage = new DescriptorShortage();
        NameService names = workers.names();
        AddressRule rule = settings.addresses();
        this.resolver = resolver(workers, name -> rule.require(name, names.resolve(name)), shortage, this::moved);
        this.proxied = new ProxiedNames(
                resolver(
                        workers,
                        name -> rule.requireForProxies(names.resolve(name)),
                        shortage,
                        (host, addresses) -> {}),
                rule);
        this.counters = counters;
        this.bugs = new OncePerMinute(events);
        this.sockets = CheckSockets.open();

        ResultDispatcher reports = new ResultDispatcher(listener, events);
        this.checks = new CheckScheduler(
                settings.maxConcurrent(),
                this,
                resolver,
                proxied,
                workers.commands(),
                reports,
                new ResourceLimits(events, counters, shortage));
    }

    private Resolver resolver(Workers workers, NameService names, DescriptorShortage shortage, Resolver.Moves moves) {
        return new Resolver(names, shortage, workers.lookups(), workers.patient(), this::post, System::nanoTime, moves);
    }

    @Override
    public void run() {
        lastAwake = now();
        Throwable broken = null;
        while (!closed) {
            try {
                if (broken != null) {
                    complain(broken);
                    restart();
                    broken = null;
                }
                turn();
            } catch (Throwable bug) {
                // Errors too: without this loop nobody would notice a dead backend any more. Said and mended after a
                // pause, inside the try, as both may fail for the same reason (no memory, no descriptor).
                broken = bug;
                LockSupport.parkNanos(LONGEST_SLEEP);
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

    CheckSchedule roster() {
        return checks.roster();
    }

    /** Any thread: lets the loop end. */
    void close() {
        closed = true;
        sockets.wakeup();
    }

    /** The nano clock. */
    long now() {
        return System.nanoTime();
    }

    CheckSockets sockets() {
        return sockets;
    }

    /** Runs the work off the loop and then {@link CheckConnection#ready}; the deadline stands still meanwhile. */
    void offLoop(CheckConnection exchange, Runnable work) {
        long left = checks.suspend(exchange);
        workers.execute(() -> {
            try {
                work.run();
            } finally {
                post(() -> checks.resume(exchange, left));
            }
        });
    }

    private void turn() throws IOException {
        long longest = checks.open() > 0 ? LONGEST_WAIT : LONGEST_SLEEP;
        long millis = (checks.idle(now(), longest) + 999_999) / 1_000_000;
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
        counters.turn(now, checks.roster().size(), checks.open());
    }

    /** Makes those plans the schedule. */
    void schedule(List<PreparedCheck> plans) {
        checks.roster().replace(plans, now());
        Set<String> names = HashSet.newHashSet(plans.size());
        plans.forEach(plan -> plan.hosts().forEach(names::add));
        plans.forEach(plan -> plan.proxied().ifPresent(names::add));
        resolver.retain(names);
        proxied.retain(names);
    }

    /** Its socket is ready. */
    void ready(CheckConnection exchange) {
        try {
            exchange.ready();
        } catch (RuntimeException bug) {
            complain(bug);
            checks.drop(exchange.target, now());
        }
    }

    private void restart() throws IOException {
        checks.restart(now());
        closeSockets();
        sockets = CheckSockets.open();
        lastAwake = now();
    }

    private void closeSockets() {
        try {
            sockets.close();
        } catch (IOException e) {
            complain(e);
        }
    }

    private void complain(Throwable bug) {
        bugs.seen(Event.error("probe_loop_failed").reason(bug.toString()), now());
    }
}
