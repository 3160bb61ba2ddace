package org.bolabaden.outrider.endtoend.rig;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.X509TrustManager;

/**
 * Strangers who arrive at a steady pace, whatever became of those before them. They trust the fleet's CA alone.
 */
public final class Crowd implements AutoCloseable {
    public static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final int MAX_REQUESTS = 50_000;

    private final List<Seen> seen = new ArrayList<>();
    private volatile boolean stopped;

    /** One client's response, and the {@code System.nanoTime()} of the request. */
    public record Seen(long asked, ClientResponse response) {}

    /** They ask that node for the URLs in turn, and leave after two seconds without a response. */
    public Crowd(Fleet fleet, FleetNode node, Duration pace, String... urls) {
        this(fleet, node, pace, TIMEOUT, urls);
    }

    public Crowd(Fleet fleet, FleetNode node, Duration pace, Duration timeout, String... urls) {
        FleetClient client = fleet.newClient(Source.STRANGER);
        X509TrustManager trust = fleet.trust();
        Thread.startVirtualThread(() -> {
            for (int sent = 0; !stopped && sent < MAX_REQUESTS; sent++) {
                ClientRequest request = ClientRequest.of(urls[sent % urls.length]);
                long asked = System.nanoTime();
                Thread.startVirtualThread(
                        () -> add(new Seen(asked, client.askOnce(node.publicAddress(), request, timeout, trust))));
                LockSupport.parkNanos(pace.toNanos());
            }
        });
    }

    private synchronized void add(Seen one) {
        seen.add(one);
    }

    /** Returns the finished requests that began at that time or later. */
    public synchronized List<Seen> since(long nanos) {
        return seen.stream().filter(one -> one.asked() - nanos >= 0).toList();
    }

    /** The last so many responses. */
    public synchronized List<ClientResponse> latest(int count) {
        return seen.subList(Math.max(0, seen.size() - count), seen.size()).stream()
                .map(Seen::response)
                .toList();
    }

    @Override
    public void close() {
        stopped = true;
    }
}
