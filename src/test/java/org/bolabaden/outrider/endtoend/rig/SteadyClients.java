package org.bolabaden.outrider.endtoend.rig;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/**
 * Strangers who ask again and again while a test changes the fleet. Each request has a new connection, and none is
 * repeated.
 */
public final class SteadyClients implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofMillis(50);
    private static final int MAX_REQUESTS_EACH = 5_000;

    private final Fleet fleet;
    private final Queue<ClientResponse> answers = new ConcurrentLinkedQueue<>();
    private final Map<Thread, AtomicInteger> rounds = new HashMap<>();
    private volatile boolean stopped;

    public SteadyClients(Fleet fleet) {
        this.fleet = fleet;
    }

    /** One more client, who asks that node for the URLs in turn. */
    public SteadyClients at(FleetNode node, String... urls) {
        AtomicInteger done = new AtomicInteger();
        FleetClient client = fleet.newClient(Source.STRANGER);
        Thread thread = Thread.startVirtualThread(() -> {
            while (!stopped && done.get() * urls.length < MAX_REQUESTS_EACH) {
                for (String url : urls) {
                    ClientResponse response = client.ask(node, url);
                    answers.add(new ClientResponse(
                            response.status(), response.headers(), response.body() + "\n" + url + " at " + node));
                    client.close();
                }
                done.incrementAndGet();
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        });
        rounds.put(thread, done);
        return this;
    }

    /** Waits until each client has asked for each URL so many times more. */
    public void awaitRounds(int more) {
        Map<AtomicInteger, Integer> goals =
                rounds.values().stream().collect(Collectors.toMap(done -> done, done -> done.get() + more));
        await().atMost(Daemon.TIMEOUT)
                .until(() ->
                        goals.entrySet().stream().allMatch(goal -> goal.getKey().get() >= goal.getValue()));
    }

    /** Ends the requests, and returns all responses. The last line of a body names the request. */
    public List<ClientResponse> stop() {
        close();
        assertThat(answers).isNotEmpty();
        return List.copyOf(answers);
    }

    /** Ends the requests, and returns the responses that were not 200. */
    public List<ClientResponse> failures() {
        return stop().stream().filter(response -> response.status() != 200).toList();
    }

    @Override
    public void close() {
        stopped = true;
        await().atMost(Daemon.TIMEOUT).until(() -> rounds.keySet().stream().noneMatch(Thread::isAlive));
    }
}
