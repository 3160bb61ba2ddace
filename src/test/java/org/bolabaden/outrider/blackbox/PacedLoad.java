package org.bolabaden.outrider.blackbox;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;

/**
 * 1,000 requests a second, spread over some ports of proxies. A client sends ten requests over a connection, then opens
 * another.
 */
final class PacedLoad implements AutoCloseable {
    private static final int CLIENTS = 100;
    private static final long PACE = Duration.ofMillis(100).toNanos();
    private static final int PER_CONNECTION = 10;

    private final ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor();
    private final Map<String, Integer> failures = new ConcurrentHashMap<>();
    private final LongAdder answered = new LongAdder();
    private final long began = System.nanoTime();
    private volatile boolean stopped;

    PacedLoad(List<HoldingClient.Target> targets) {
        for (int number = 0; number < CLIENTS; number++) {
            HoldingClient.Target target = targets.get(number % targets.size());
            long first = began + number * PACE / CLIENTS;
            clients.execute(() -> request(target, first));
        }
    }

    /** A client that is late catches up, so that a stall does not lower the rate. */
    private void request(HoldingClient.Target target, long first) {
        long due = first;
        while (!stopped) {
            try (HoldingClient client = new HoldingClient(target)) {
                for (int sent = 0; sent < PER_CONNECTION && client.isOpen(); sent++, due += PACE) {
                    LockSupport.parkNanos(due - System.nanoTime());
                    client.ask();
                    answered.increment();
                }
            } catch (IOException failed) {
                failures.merge(target.proxy() + ": " + failed.getMessage(), 1, Integer::sum);
                LockSupport.parkNanos(PACE);
            }
        }
    }

    long answered() {
        return answered.sum();
    }

    long perSecond() {
        return answered() * 1_000_000_000L / (System.nanoTime() - began);
    }

    /** How many requests failed, by proxy and reason. */
    Map<String, Integer> failures() {
        return Map.copyOf(failures);
    }

    @Override
    public void close() {
        stopped = true;
        clients.close();
    }
}
