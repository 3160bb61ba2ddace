package org.bolabaden.outrider.cli.demo;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Collectors;

/** One client for each node. Each repeats a request until it is closed, and counts what fails. */
final class FailureCountingClients implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofMillis(100);
    /** One good response proves little while a proxy still takes turns with a dead server. */
    private static final int IN_A_ROW = 10;

    private final List<Thread> threads;
    private final Map<DemoNode, Streak> streaks = new HashMap<>();
    private int sent;
    private int failed;
    private String gone = "";
    private volatile boolean closed;

    /**
     * A client's good responses since its last failure: how many, the first one's {@link System#nanoTime}, and the last
     * one's node.
     */
    private record Streak(int length, long since, String server) {}

    FailureCountingClients(List<DemoNode> nodes, Function<DemoNode, DemoResponse> request) {
        threads = nodes.stream()
                .map(node -> Thread.ofVirtual().name("demo-client").start(() -> repeat(node, request)))
                .toList();
    }

    private void repeat(DemoNode node, Function<DemoNode, DemoResponse> request) {
        while (!closed) {
            count(node, request.apply(node));
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    private synchronized void count(DemoNode node, DemoResponse response) {
        sent++;
        if (!response.served()) {
            failed++;
            streaks.remove(node);
        } else if (!response.text().equals(gone)) {
            streaks.merge(
                    node,
                    new Streak(1, System.nanoTime(), response.text()),
                    (old, next) -> new Streak(old.length() + 1, old.since(), next.server()));
        }
    }

    /** Returns true if the last request of every client was served. */
    synchronized boolean areServed() {
        return streaks.size() == threads.size();
    }

    /** Has {@link #steadySince} consider only the responses from now on, without a last one of the killed server. */
    synchronized void startOver(DemoNode killed) {
        gone = killed.name();
        streaks.clear();
    }

    /**
     * Returns the {@link System#nanoTime} from which all clients were served, or empty if they are not served steadily
     * yet.
     */
    synchronized Optional<Long> steadySince() {
        if (!areServed() || streaks.values().stream().anyMatch(streak -> streak.length() < IN_A_ROW)) {
            return Optional.empty();
        }
        return streaks.values().stream().map(Streak::since).max(Comparator.naturalOrder());
    }

    /** Returns the nodes that gave the clients' last responses. */
    synchronized String servers() {
        return streaks.values().stream().map(Streak::server).distinct().sorted().collect(Collectors.joining(" and "));
    }

    /** Returns a sentence such as "2 of 80 writes failed." */
    synchronized String failures(String requests) {
        return failed + " of " + sent + " " + requests + " failed.";
    }

    @Override
    public void close() {
        closed = true;
        try {
            for (Thread thread : threads) {
                thread.join();
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }
}
