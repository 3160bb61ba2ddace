package org.bolabaden.outrider.damage;

import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Asks one question again and again, and keeps the answers. */
final class Sampler<T> implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofSeconds(3);

    private final Deque<Sample<T>> samples = new ConcurrentLinkedDeque<>();
    private final Thread thread;

    /** The question is interrupted after {@link #PATIENCE}, and the answer is then {@code silence}. */
    Sampler(Duration pause, Callable<T> question, T silence) {
        thread = Thread.startVirtualThread(() -> {
            try {
                while (true) {
                    long asked = System.nanoTime();
                    T answer = ask(question, silence);
                    samples.add(new Sample<>(asked, System.nanoTime(), answer));
                    Thread.sleep(pause);
                }
            } catch (InterruptedException closed) {
                // The rig was closed.
            }
        });
    }

    private static <T> T ask(Callable<T> question, T silence) throws InterruptedException {
        FutureTask<T> task = new FutureTask<>(question);
        Thread asker = Thread.startVirtualThread(task);
        try {
            return task.get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException unanswered) {
            return silence;
        } finally {
            asker.interrupt();
            asker.join();
        }
    }

    /** Returns the samples that were asked for since that time, and forgets the earlier ones. */
    List<Sample<T>> since(long nanos) {
        samples.removeIf(sample -> sample.asked() < nanos);
        return List.copyOf(samples);
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
