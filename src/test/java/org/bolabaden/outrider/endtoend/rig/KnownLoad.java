package org.bolabaden.outrider.endtoend.rig;

import java.time.Duration;
import java.time.Instant;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;

/** Clients that each send five requests a second, for two minutes at the most, and note when each was answered. */
public final class KnownLoad implements AutoCloseable {
    private static final long PACE = Duration.ofMillis(200).toNanos();
    private static final int MAX = 600;

    private final Fleet fleet;
    private final ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor();
    private final Queue<Answered> answered = new ConcurrentLinkedQueue<>();
    private volatile boolean stopped;

    private record Answered(String service, Instant at, Duration took) {}

    public KnownLoad(Fleet fleet) {
        this.fleet = fleet;
    }

    /** Starts one client at each node. A client that is late catches up. */
    public void add(String service, Source source, ClientRequest request) {
        for (FleetNode node : fleet.nodes()) {
            FleetClient client = fleet.newClient(source);
            clients.execute(() -> {
                long first = System.nanoTime();
                for (int sent = 0; sent < MAX && !stopped; sent++) {
                    LockSupport.parkNanos(first + sent * PACE - System.nanoTime());
                    long began = System.nanoTime();
                    if (client.ask(node, request).status() != 0) {
                        answered.add(new Answered(service, Instant.now(), Duration.ofNanos(System.nanoTime() - began)));
                    }
                }
                client.close();
            });
        }
    }

    public long total(String service) {
        return answered.stream().filter(one -> one.service().equals(service)).count();
    }

    public double perSecond(String service, Instant from, Instant until) {
        return answered.stream()
                        .filter(one -> one.service().equals(service)
                                && one.at().isAfter(from)
                                && !one.at().isAfter(until))
                        .count()
                * 1e3
                / Duration.between(from, until).toMillis();
    }

    /** The mean time that the clients have waited since that moment. */
    public double meanSeconds(String service, Instant from) {
        return answered.stream()
                .filter(one -> one.service().equals(service) && one.at().isAfter(from))
                .mapToDouble(one -> one.took().toNanos() / 1e9)
                .average()
                .orElseThrow();
    }

    @Override
    public void close() {
        stopped = true;
        clients.close();
    }
}
