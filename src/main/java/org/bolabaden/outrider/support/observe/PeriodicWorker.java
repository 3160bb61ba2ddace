package org.bolabaden.outrider.support.observe;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * A thread that repeats a task, with pauses, until it is closed. One run of the task is an iteration. Its heartbeat
 * shows if it is stuck. It survives a bug in an iteration, and reports the bug once until an iteration succeeds. Other
 * threads can wake it before its pause is over.
 *
 * <p>An iteration that has nothing under way calls {@link #mayRest}. The pause is then followed by an
 * {@link IdleBackoff}, which {@link #endRest} ends. A change never shortens the pause
 * itself, so a stream of changes causes no further iterations.
 */
public final class PeriodicWorker implements AutoCloseable {
    /** One iteration of a worker's loop. */
    @FunctionalInterface
    public interface Iteration {
        /**
         * Does one iteration of work, and returns how long to pause unless {@linkplain PeriodicWorker#wake() woken}.
         */
        Duration run() throws InterruptedException;
    }

    private final Iteration iteration;
    private final Consumer<Throwable> fault;
    private final Duration afterFault;
    private final Duration closeTimeout;
    private final Thread thread;
    private final ThreadHeartbeat heartbeat;
    private final long beatNanos;
    private final Semaphore signal = new Semaphore(0);
    private final AtomicBoolean started = new AtomicBoolean();
    private final AtomicBoolean woken = new AtomicBoolean();
    private final AtomicBoolean changed = new AtomicBoolean(true);
    private final UnaryOperator<Duration> rest;
    private long changedAt;
    private Deadline restUntil = Deadline.now();
    private boolean faultReported;
    private volatile boolean closed;

    /**
     * Creates a worker that runs once it is {@linkplain #start() started}.
     *
     * @param maxIteration the longest that an iteration may take: its own deadlines plus a wide margin
     * @param afterFault the pause after an iteration that threw
     * @param closeTimeout how long closing waits for the current iteration before interrupting it; zero interrupts at
     *     once
     * @param fault receives a bug, once until an iteration succeeds
     */
    public PeriodicWorker(
            String name,
            Duration maxIteration,
            Duration afterFault,
            Duration closeTimeout,
            Iteration iteration,
            Consumer<Throwable> fault) {
        this(name, maxIteration, afterFault, closeTimeout, iteration, fault, IdleBackoff::after);
    }

    PeriodicWorker(
            String name,
            Duration maxIteration,
            Duration afterFault,
            Duration closeTimeout,
            Iteration iteration,
            Consumer<Throwable> fault,
            UnaryOperator<Duration> rest) {
        this.rest = rest;
        this.iteration = iteration;
        this.fault = fault;
        this.afterFault = afterFault;
        this.closeTimeout = closeTimeout;
        this.thread = Thread.ofPlatform().name(name).daemon().unstarted(this::work);
        this.heartbeat = new ThreadHeartbeat(thread, maxIteration);
        this.beatNanos = Math.max(1, maxIteration.toNanos() / 4);
    }

    /** Starts the worker's thread, unless it was started or stopped before. */
    public void start() {
        if (!closed && !started.getAndSet(true)) {
            thread.start();
        }
    }

    public boolean isStarted() {
        return started.get();
    }

    /**
     * Makes the next iteration begin at once, or right after the current one. It never blocks, and any thread may call
     * it.
     */
    public void wake() {
        woken.set(true);
        signal.release();
    }

    /**
     * Tells the worker that something has changed, so that it runs at its usual pace for a while. Any thread may call
     * it.
     */
    public void endRest() {
        if (!changed.getAndSet(true)) {
            signal.release();
        }
    }

    /** Lets the worker rest after this iteration's pause. Only an iteration may call it. */
    public void mayRest() {
        mayRest(ChronoUnit.FOREVER.getDuration());
    }

    /**
     * Lets the worker rest after this iteration's pause, until some work is due in that time. Only an iteration may
     * call it.
     */
    public void mayRest(Duration untilDue) {
        restUntil = Deadline.after(untilDue);
    }

    /** Returns the heartbeat that shows whether the worker's thread is alive. */
    public ThreadHeartbeat heartbeat() {
        return heartbeat;
    }

    private void work() {
        try {
            while (!closed) {
                heartbeat.beat();
                woken.set(false);
                changedAt = changed.getAndSet(false) ? System.nanoTime() : changedAt;
                restUntil = Deadline.now();
                pause(attempt());
            }
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
        }
    }

    private Duration attempt() throws InterruptedException {
        try {
            Duration pause = iteration.run();
            faultReported = false;
            heartbeat.ended(false);
            return pause;
        } catch (RuntimeException | Error bug) {
            // Closing interrupts an iteration, and takes away what it uses.
            if (!faultReported && !closed) {
                faultReported = true;
                fault.accept(bug);
            }
            heartbeat.ended(true);
            restUntil = Deadline.now();
            return afterFault;
        }
    }

    private void pause(Duration requested) throws InterruptedException {
        Deadline usual = Deadline.after(requested);
        Deadline rested = usual.plus(rest.apply(Duration.ofNanos(System.nanoTime() - changedAt)));
        while (true) {
            // The flags are set before a permit is given, so they are read after the permits are dropped.
            signal.drainPermits();
            long resting = changed.get()
                    ? 0
                    : Math.min(
                            rested.remaining().toNanos(), restUntil.remaining().toNanos());
            long left = Math.max(usual.remaining().toNanos(), resting);
            if (left == 0 || woken.get() || closed) {
                return;
            }
            var _ = signal.tryAcquire(Math.min(left, beatNanos), TimeUnit.NANOSECONDS);
            heartbeat.beat();
        }
    }

    /**
     * Asks the worker to stop after its current iteration, and waits at most the given time.
     *
     * @return whether the thread has ended or was never started
     */
    public boolean stop(Duration timeout) {
        closed = true;
        wake();
        try {
            return thread.getState() == Thread.State.NEW || thread.join(timeout);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Stops the worker after its current iteration, and interrupts an iteration that takes longer than the timeout. */
    @Override
    public void close() {
        if (!stop(closeTimeout)) {
            thread.interrupt();
        }
    }
}
