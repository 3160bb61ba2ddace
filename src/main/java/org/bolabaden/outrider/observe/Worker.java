package org.bolabaden.outrider.observe;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A thread that works in turns until it is closed. It beats, so that one which is stuck is noticed; it outlives a bug in a
 * turn, and tells it once until a turn succeeds; and whoever has news wakes it before its pause is over.
 */
public final class Worker implements AutoCloseable {
    /** One turn. */
    @FunctionalInterface
    public interface Turn {
        /** Works, and says how long to pause unless {@linkplain Worker#wake() woken}. */
        Duration run() throws InterruptedException;
    }

    private final Turn turn;
    private final Consumer<Throwable> fault;
    private final Duration afterFault;
    private final Duration patience;
    private final Thread thread;
    private final Heartbeat heartbeat;
    private final long beatNanos;
    private final Semaphore news = new Semaphore(0);
    private boolean faultTold;
    private volatile boolean closed;

    /**
     * Works once it is {@linkplain #start() started}.
     *
     * @param longestTurn how long a turn may take at most: its own deadlines with a wide margin
     * @param afterFault the pause after a turn that threw
     * @param patience how long closing waits for the turn at work before it interrupts it; zero: interrupts at once
     * @param fault is told of a bug, once until a turn succeeds
     */
    public Worker(
            String name,
            Duration longestTurn,
            Duration afterFault,
            Duration patience,
            Turn turn,
            Consumer<Throwable> fault) {
        this.turn = turn;
        this.fault = fault;
        this.afterFault = afterFault;
        this.patience = patience;
        this.thread = Thread.ofPlatform().name(name).daemon().unstarted(this::work);
        this.heartbeat = new Heartbeat(thread, longestTurn);
        this.beatNanos = Math.max(1, longestTurn.toNanos() / 4);
    }

    /** Begins; once. */
    public void start() {
        thread.start();
    }

    /** The next turn begins at once, or right after the one at work. Never blocks; any thread. */
    public void wake() {
        news.release();
    }

    /** Whether it is at work. */
    public Heartbeat heartbeat() {
        return heartbeat;
    }

    private void work() {
        try {
            while (!closed) {
                heartbeat.beat();
                pause(attempt());
            }
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
        }
    }

    private Duration attempt() throws InterruptedException {
        try {
            Duration pause = turn.run();
            faultTold = false;
            return pause;
        } catch (RuntimeException | Error bug) {
            if (!faultTold) {
                faultTold = true;
                fault.accept(bug);
            }
            return afterFault;
        }
    }

    private void pause(Duration wanted) throws InterruptedException {
        long end = System.nanoTime() + wanted.toNanos();
        for (long left = wanted.toNanos(); left > 0 && !closed; left = end - System.nanoTime()) {
            if (news.tryAcquire(Math.min(left, beatNanos), TimeUnit.NANOSECONDS)) {
                break;
            }
            heartbeat.beat();
        }
        news.drainPermits();
    }

    /**
     * Has it end after the turn at work, and waits that long for it.
     *
     * @return whether it has ended, or never began
     */
    public boolean stop(Duration longest) {
        closed = true;
        wake();
        try {
            return thread.getState() == Thread.State.NEW || thread.join(longest);
        } catch (InterruptedException hurried) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Ends after the turn at work, which is interrupted when it takes longer than the patience. */
    @Override
    public void close() {
        if (!stop(patience)) {
            thread.interrupt();
        }
    }
}
