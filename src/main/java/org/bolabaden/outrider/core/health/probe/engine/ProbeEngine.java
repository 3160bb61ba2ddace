package org.bolabaden.outrider.core.health.probe.engine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.probe.ProbeListener;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.core.health.probe.ProbeSettings;
import org.bolabaden.outrider.core.health.probe.ProbeStatistics;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.observe.KeyedMemoizer;

/**
 * Checks backends on their schedules, on one thread and one selector: thousands of checks a second cost little more
 * than the system calls that they are made of.
 *
 * <p>Each check has its own connection. Two checks of one backend overlap only while it is {@linkplain #suspect
 * suspected} or the listener asks for one more; a backend that hangs delays no
 * other. All methods may be called from any thread and return at once.
 */
public final class ProbeEngine implements Stage {
    private static final int MAX_SINGLE_CHECKS = 1024;
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    private final ProbeSettings settings;
    private final ProbeThreadPools workers;
    private final ProbeCounters counters = new ProbeCounters();
    private final Map<Long, CompletableFuture<ProbeResult>> singleChecks = new ConcurrentHashMap<>();
    private final AtomicLong nextNumber = new AtomicLong();
    private final ProbeLoop loop;
    private final Thread thread;
    private final KeyedMemoizer<BackendId, PreparedCheck> lastPrepared = new KeyedMemoizer<>();
    private List<PreparedCheck> listed = List.of();
    private final Map<ServiceName, List<PreparedCheck>> unlisted = new LinkedHashMap<>();

    private ProbeEngine(ProbeSettings settings, ProbeListener listener, EventSink events, ProbeThreadPools workers)
            throws IOException {
        this.settings = settings;
        this.workers = workers;
        this.loop = new ProbeLoop(settings, workers, listener, counters, events);
        this.thread = Thread.ofPlatform()
                // RE2/J may take a frame for each step of an expression, which overflows a JVM's usual stack of 1 MiB.
                .stackSize(8 << 20)
                .name("probe")
                .daemon()
                .uncaughtExceptionHandler((dead, bug) ->
                        events.emit(Event.error("probe_loop_died").reason(bug.toString())))
                .unstarted(loop);
    }

    /**
     * Starts the probe engine with an empty schedule.
     *
     * @param listener takes the results of scheduled checks and says when the next is due
     * @param events hears of {@code probe_limited} and {@code probe_unlimited} (the system refuses sockets: checks are
     *     late), {@code probe_listener_failed} and {@code probe_loop_failed} (bugs; the loop goes on)
     * @throws UncheckedIOException when the system has no descriptor left for a selector
     */
    public static ProbeEngine start(ProbeSettings settings, ProbeListener listener, EventSink events) {
        return start(settings, listener, events, BlockingHostNameResolver.ofTheMachine());
    }

    static ProbeEngine start(
            ProbeSettings settings, ProbeListener listener, EventSink events, BlockingHostNameResolver names) {
        try {
            ProbeEngine engine = new ProbeEngine(settings, listener, events, ProbeThreadPools.start(names));
            engine.thread.start();
            return engine;
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "cannot start health checks: opening the socket selector (epoll) failed;"
                            + " check the open-files limit (ulimit -n)",
                    e);
        }
    }

    @Override
    public void configure(Configuration running) {
        replace(running.registry().backends());
    }

    /**
     * Replaces the scheduled backends. Those with an unchanged check go on undisturbed, removed ones end without a
     * further result, and the first checks of new ones are spread over the first interval.
     *
     * @param backends in the registry's order, with unique ids
     */
    public synchronized void replace(List<Backend> backends) {
        lastPrepared.begin(List.of());
        listed = backends.stream()
                .map(backend -> lastPrepared.of(
                        backend.id(),
                        List.of(backend, settings.namesHost().test(backend.id().service())),
                        () -> PreparedCheck.of(backend, settings)))
                .toList();
        schedule();
    }

    /**
     * Replaces the scheduled checks of one service that the registry does not have. {@link #replace} leaves them alone.
     */
    public synchronized void beside(ServiceName service, List<Backend> others) {
        unlisted.put(service, prepared(others));
        schedule();
    }

    private List<PreparedCheck> prepared(List<Backend> backends) {
        return backends.stream()
                .map(backend -> PreparedCheck.of(backend, settings))
                .toList();
    }

    private void schedule() {
        List<PreparedCheck> preparedChecks = Stream.concat(
                        listed.stream(), unlisted.values().stream().flatMap(List::stream))
                .toList();
        loop.post(() -> loop.schedule(preparedChecks));
    }

    /** Checks the backend now if it is on the schedule and no check of it is under way. */
    public void probeSoon(BackendId id) {
        loop.post(() -> loop.schedule().soon(id, loop.now()));
    }

    /**
     * Checks each backend at a random moment within the given time, unless it is due sooner.
     *
     * @param backends those that are not on the schedule are ignored
     */
    public void within(Collection<BackendId> backends, Duration time) {
        List<BackendId> all = List.copyOf(backends);
        loop.post(() -> loop.schedule().within(all, time.toNanos(), loop.now()));
    }

    /**
     * Checks each backend within the given time, like {@link #within}, and tells the listener not to skip the check as
     * one whose outcome it knows.
     */
    public void doubt(Collection<BackendId> backends, Duration time) {
        List<BackendId> all = List.copyOf(backends);
        loop.post(() -> all.forEach(loop.schedule()::doubt));
        within(all, time);
    }

    /**
     * Checks a backend several times in short succession, after a sign that it fails. The next regular check starts at
     * once and the others run beside it, so a backend that hangs is detected after one timeout rather than one for each
     * check. The results count like any others. Does nothing if the backend is not on the schedule, or while such a
     * series is running.
     *
     * @param checks how many checks to make; at least 1
     * @param spacing the time from one start to the next
     */
    public void suspect(BackendId id, int checks, Duration spacing) {
        loop.post(() -> loop.schedule().suspect(id, checks, spacing.toNanos(), loop.now()));
    }

    /**
     * Checks a backend once, on the schedule or not. A scheduled backend is not checked twice at once: the result of
     * the check under way is returned.
     *
     * @return the result, also when it is a failure; exceptional only when the engine closes (cancelled), when 1,024
     *     are waiting already, or when the schedule has the backend with another check
     */
    public CompletionStage<ProbeResult> probeOnce(Backend backend) {
        return single(
                PreparedCheck.of(backend, settings),
                (prepared, future) -> loop.schedule().once(prepared, future, loop.now()));
    }

    /**
     * Checks a backend once beside its regular checks, and waits that long for its response. It fails as
     * {@link #probeOnce} does.
     */
    public CompletionStage<ProbeResult> probeWithTimeout(Backend backend, Duration timeout) {
        if (singleChecks.size() >= settings.maxConcurrent() / 8) {
            return CompletableFuture.failedFuture(new RejectedExecutionException(
                    "a probe with a long timeout was skipped," + " because it would delay the regular health checks"));
        }
        return single(
                PreparedCheck.of(backend, settings).within(timeout),
                (prepared, future) -> loop.schedule().beside(prepared, future, loop.now()));
    }

    private CompletionStage<ProbeResult> single(
            PreparedCheck prepared, BiConsumer<PreparedCheck, CompletableFuture<ProbeResult>> start) {
        if (singleChecks.size() >= MAX_SINGLE_CHECKS) {
            return CompletableFuture.failedFuture(
                    new RejectedExecutionException("already " + MAX_SINGLE_CHECKS + " single checks under way"));
        }
        CompletableFuture<ProbeResult> future = new CompletableFuture<>();
        long number = nextNumber.incrementAndGet();
        singleChecks.put(number, future);
        CompletableFuture<ProbeResult> done = future.whenComplete((result, failure) -> singleChecks.remove(number));
        loop.post(() -> start.accept(prepared, future));
        if (!thread.isAlive()) {
            future.cancel(false);
        }
        return done;
    }

    /** Returns a snapshot of the engine's counters. */
    public ProbeStatistics statistics() {
        return counters.snapshot();
    }

    /** Stops all checks; what is in flight ends without a result. */
    @Override
    public void close() {
        loop.close();
        workers.close();
        try {
            thread.join(CLOSE_TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        singleChecks.values().forEach(future -> future.cancel(false));
    }
}
