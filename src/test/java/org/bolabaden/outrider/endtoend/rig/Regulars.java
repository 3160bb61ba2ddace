package org.bolabaden.outrider.endtoend.rig;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Clients who ask again as soon as they have a response, for five minutes at most. They make a queue that does not grow
 * without end.
 */
public final class Regulars implements AutoCloseable {
    private final List<String> answers = new ArrayList<>();
    private final Deadline deadline = Deadline.after(Duration.ofMinutes(5));
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean stopped;

    public Regulars(int count, Supplier<String> request) {
        for (int one = 0; one < count; one++) {
            Duration late = Duration.ofMillis(37L * one);
            threads.add(Thread.startVirtualThread(() -> {
                QueuedApplication.sleep(late);
                while (!stopped && !deadline.hasPassed()) {
                    add(request.get());
                    QueuedApplication.sleep(Duration.ofMillis(10));
                }
            }));
        }
    }

    private synchronized void add(String response) {
        answers.add(response);
    }

    public synchronized List<String> all() {
        return List.copyOf(answers);
    }

    /** Waits for that many responses, and returns the last of them. */
    public List<String> latest(int count) {
        List<String> all = await().atMost(Duration.ofMinutes(1)).until(this::all, some -> some.size() >= count);
        return all.subList(all.size() - count, all.size());
    }

    /** Stops the clients, and waits for their last answers. */
    public void finish() {
        close();
        await().atMost(Duration.ofMinutes(1)).until(() -> threads.stream().noneMatch(Thread::isAlive));
    }

    @Override
    public void close() {
        stopped = true;
    }
}
