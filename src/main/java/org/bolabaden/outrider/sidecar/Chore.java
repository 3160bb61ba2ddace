package org.bolabaden.outrider.sidecar;

import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import org.bolabaden.outrider.process.ExecutablePages;
import org.bolabaden.outrider.registry.Stage;

/** What is done again and again beside the work, on a thread that may wait for a disk. */
final class Chore implements Stage {
    private final Vertx vertx;
    private final Duration first;
    private final Duration pace;
    private final Runnable work;
    private Optional<Long> timer = Optional.empty();

    private Chore(Vertx vertx, Duration first, Duration pace, Runnable work) {
        this.vertx = vertx;
        this.first = first;
        this.pace = pace;
        this.work = work;
    }

    /**
     * Has what a disk refused written when it takes it. A try costs nothing while nothing was refused.
     *
     * @param writers each writes what it could not, if there is anything
     */
    static Chore retryWrites(Vertx vertx, List<Runnable> writers) {
        return new Chore(vertx, Duration.ofSeconds(2), Duration.ofSeconds(2), () -> writers.forEach(Runnable::run));
    }

    /** Releases {@link ExecutablePages} once the start is over, and then what a reader or a reload has brought in. */
    static Chore releasePages(Vertx vertx) {
        return new Chore(vertx, Duration.ofSeconds(5), Duration.ofMinutes(1), ExecutablePages::release);
    }

    @Override
    public void start() {
        timer = Optional.of(vertx.setPeriodic(
                first.toMillis(), pace.toMillis(), tick -> vertx.executeBlocking(Executors.callable(work), false)));
    }

    @Override
    public void close() {
        timer.ifPresent(vertx::cancelTimer);
    }
}
