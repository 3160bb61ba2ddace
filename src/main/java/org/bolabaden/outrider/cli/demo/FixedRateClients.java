package org.bolabaden.outrider.cli.demo;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.bolabaden.outrider.cli.demo.RequestStats.TimedResponse;

/** Clients who arrive at a steady rate, whether or not earlier ones have their responses. Each request is timed. */
final class FixedRateClients implements AutoCloseable {
    static final int PER_SECOND = 60;
    private static final long GAP_NANOS = Duration.ofSeconds(1).toNanos() / PER_SECOND;

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final ConcurrentNavigableMap<Long, CompletableFuture<TimedResponse>> byArrival =
            new ConcurrentSkipListMap<>();

    /** No client arrives while so many wait, so that a machine that is short of CPU can catch up. */
    private final Semaphore permits = new Semaphore(PER_SECOND / 2);

    private final CompletableFuture<Void> arrivals;
    private volatile boolean closed;

    FixedRateClients(Supplier<DemoResponse> request) {
        arrivals = CompletableFuture.runAsync(() -> arrive(request), threads);
    }

    private void arrive(Supplier<DemoResponse> request) {
        while (!closed) {
            long now = System.nanoTime();
            if (permits.tryAcquire()) {
                byArrival.put(now, CompletableFuture.supplyAsync(() -> send(request), threads));
            }
            LockSupport.parkNanos(GAP_NANOS - Math.floorMod(now, GAP_NANOS));
        }
    }

    private TimedResponse send(Supplier<DemoResponse> request) {
        long began = System.nanoTime();
        DemoResponse response = request.get();
        permits.release();
        return new TimedResponse(response, Duration.ofNanos(System.nanoTime() - began));
    }

    /** Returns the requests that begin from now on for so long. */
    RequestStats next(Duration span) {
        long now = System.nanoTime();
        return between(now, now + span.toNanos());
    }

    /**
     * Returns the requests that begin between two values of {@link System#nanoTime}. It waits for all, or the slow ones
     * would be missing.
     */
    RequestStats between(long from, long to) {
        while (to - System.nanoTime() > 0) {
            LockSupport.parkNanos(to - System.nanoTime());
        }
        return new RequestStats(List.copyOf(byArrival.subMap(from, to).values()).stream()
                .map(CompletableFuture::join)
                .toList());
    }

    @Override
    public void close() {
        closed = true;
        arrivals.join();
        threads.close();
    }
}
