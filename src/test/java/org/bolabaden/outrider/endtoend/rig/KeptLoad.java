package org.bolabaden.outrider.endtoend.rig;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;

/**
 * 500 requests a second at each node. A client sends 25 requests over a connection, then opens another; none is
 * repeated.
 */
public final class KeptLoad implements AutoCloseable {
    private static final int CLIENTS = 25;
    private static final long PACE = Duration.ofMillis(50).toNanos();
    private static final int PER_CONNECTION = 25;
    private static final long LONGEST = Duration.ofMinutes(5).toNanos();

    private final ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final LongAdder answered = new LongAdder();
    private final long began = System.nanoTime();
    private volatile boolean stopped;

    public KeptLoad(Fleet fleet, ClientRequest request, FleetNode... nodes) {
        for (FleetNode node : nodes) {
            for (int number = 0; number < CLIENTS; number++) {
                long first = began + number * PACE / CLIENTS;
                FleetClient client = fleet.newClient(Source.STRANGER);
                clients.execute(() -> request(client, node, request, first));
            }
        }
    }

    /** A client that is late catches up, so that a stall does not lower the rate. */
    private void request(FleetClient client, FleetNode node, ClientRequest request, long first) {
        long due = first;
        while (!stopped && System.nanoTime() - began < LONGEST) {
            try (Connection connection = client.connect(node.publicAddress(), request)) {
                for (int sent = 0; sent < PER_CONNECTION; sent++, due += PACE) {
                    LockSupport.parkNanos(due - System.nanoTime());
                    ClientResponse response = connection.exchange(request);
                    if (response.status() != 200) {
                        failures.add(node + ": " + response);
                    }
                    answered.increment();
                }
            } catch (IOException failed) {
                failures.add(node + ": " + failed);
                LockSupport.parkNanos(PACE);
            }
        }
    }

    public long answered() {
        return answered.sum();
    }

    public long perSecond() {
        return answered() * 1_000_000_000L / (System.nanoTime() - began);
    }

    public List<String> failures() {
        return List.copyOf(failures);
    }

    @Override
    public void close() {
        stopped = true;
        clients.close();
    }
}
