package org.bolabaden.outrider.core.sidecar;

import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.support.events.EventLog;
import org.bolabaden.outrider.support.observe.TimerCoalescer;

/** A periodic background task, which may wait for a disk. It has a thread only while it runs. */
final class PeriodicTask implements Stage {
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final Vertx vertx;
    private final Duration first;
    private final Duration interval;
    private final BooleanSupplier needed;
    private final Runnable work;

    private final AtomicBoolean running = new AtomicBoolean();
    private Optional<Long> timer = Optional.empty();

    private PeriodicTask(Vertx vertx, Duration first, Duration interval, BooleanSupplier needed, Runnable work) {
        this.vertx = vertx;
        this.first = first;
        this.interval = interval;
        this.needed = needed;
        this.work = work;
    }

    /** Returns the task that tries again whatever could not be done. It starts no thread while there is no such fault. */
    static PeriodicTask retry(Vertx vertx, EventLog log) {
        Supplier<List<Runnable>> retries =
                () -> log.faults().flatMap(fault -> fault.retry().stream()).toList();
        return new PeriodicTask(
                vertx,
                Duration.ofSeconds(2),
                Duration.ofSeconds(2),
                () -> !retries.get().isEmpty(),
                () -> retries.get().forEach(Runnable::run));
    }

    /** Returns the task that shrinks the young generation after a change. It starts no thread unless that is due. */
    static PeriodicTask shrinkYoung(Vertx vertx, YoungGenerationSizer young) {
        return new PeriodicTask(
                vertx, HeapTrimmer.SETTLE_TIME, HeapTrimmer.SETTLE_TIME, young::isTooLarge, young::shrink);
    }

    /** Returns the task that trims the heap. It starts no thread unless that is due. */
    static PeriodicTask trimHeap(Vertx vertx, HeapTrimmer heap) {
        return new PeriodicTask(vertx, HeapTrimmer.SETTLE_TIME, HeapTrimmer.SETTLE_TIME, heap::isDue, heap::trim);
    }

    @Override
    public void start() {
        timer = Optional.of(vertx.setPeriodic(
                TimerCoalescer.millisToNext(SECOND) + first.minus(SECOND).toMillis(),
                interval.toMillis(),
                tick -> workIfNeeded()));
    }

    private void workIfNeeded() {
        if (!running.get() && needed.getAsBoolean()) {
            running.set(true);
            Thread.ofPlatform().name("chore").daemon().start(this::work);
        }
    }

    private void work() {
        try {
            work.run();
        } finally {
            running.set(false);
        }
    }

    @Override
    public void close() {
        timer.ifPresent(vertx::cancelTimer);
    }
}
