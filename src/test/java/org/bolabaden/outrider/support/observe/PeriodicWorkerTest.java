package org.bolabaden.outrider.support.observe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class PeriodicWorkerTest {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final Duration SHORT = Duration.ofMillis(1);

    private final AtomicInteger iterations = new AtomicInteger();
    private final List<Throwable> faults = new CopyOnWriteArrayList<>();

    private PeriodicWorker worker(Duration timeout, PeriodicWorker.Iteration iteration) {
        PeriodicWorker worker = new PeriodicWorker("worker", LONG, SHORT, timeout, iteration, faults::add);
        worker.start();
        return worker;
    }

    @Test
    void aWakeUpEndsAPause() {
        try (PeriodicWorker worker = worker(LONG, () -> {
            iterations.incrementAndGet();
            return LONG;
        })) {
            await().until(() -> iterations.get() == 1);
            worker.wake();
            await().until(() -> iterations.get() == 2);
        }
    }

    @Test
    void aBugIsToldOnceAndTheWorkGoesOn() {
        try (PeriodicWorker worker = worker(LONG, () -> {
            if (iterations.incrementAndGet() < 10) {
                throw new IllegalStateException("turn " + iterations.get());
            }
            return LONG;
        })) {
            await().until(() -> iterations.get() == 10);
            assertThat(faults).hasSize(1).first().hasToString("java.lang.IllegalStateException: turn 1");
            assertThat(worker.heartbeat().fault(System.nanoTime())).isEmpty();
        }
    }

    @Test
    void closingWaitsForTheIterationAtWorkAndInterruptsOneThatTakesTooLong() {
        CountDownLatch never = new CountDownLatch(1);
        AtomicInteger interrupted = new AtomicInteger();
        PeriodicWorker worker = worker(Duration.ofMillis(50), () -> {
            iterations.incrementAndGet();
            try {
                never.await();
            } catch (InterruptedException stop) {
                interrupted.incrementAndGet();
                throw stop;
            }
            return LONG;
        });
        await().until(() -> iterations.get() == 1);

        worker.close();

        await().until(() -> interrupted.get() == 1);
        assertThat(iterations).hasValue(1);
    }
}
