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

/** Asks one request again and again, and keeps the responses. */
final class Sampler<T> implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final Deque<Sample<T>> samples = new ConcurrentLinkedDeque<>();
    private final Thread thread;

    /** The request is interrupted after {@link #TIMEOUT}, and the response is then {@code silence}. */
    Sampler(Duration pause, Callable<T> request, T silence) {
        thread = Thread.startVirtualThread(() -> {
            try {
                while (true) {
                    long asked = System.nanoTime();
                    T response = ask(request, silence);
                    samples.add(new Sample<>(asked, System.nanoTime(), response));
                    Thread.sleep(pause);
                }
            } catch (InterruptedException closed) {
                // The rig was closed.
            }
        });
    }

    private static <T> T ask(Callable<T> request, T silence) throws InterruptedException {
        FutureTask<T> task = new FutureTask<>(request);
        Thread asker = Thread.startVirtualThread(task);
        try {
            return task.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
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
