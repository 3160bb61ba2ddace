package org.bolabaden.outrider.sidecar;

import io.vertx.core.Vertx;
import java.util.Optional;
import java.util.concurrent.Executors;
import org.bolabaden.outrider.process.ExecutablePages;
import org.bolabaden.outrider.registry.Stage;

/** Releases {@link ExecutablePages} once the start is over, and then now and again what a reader or a reload has brought in. */
final class PageRelease implements Stage {
    private static final long FIRST_MILLIS = 5_000;
    private static final long PACE_MILLIS = 60_000;

    private final Vertx vertx;
    private Optional<Long> timer = Optional.empty();

    PageRelease(Vertx vertx) {
        this.vertx = vertx;
    }

    @Override
    public void start() {
        timer = Optional.of(vertx.setPeriodic(
                FIRST_MILLIS,
                PACE_MILLIS,
                tick -> vertx.executeBlocking(Executors.callable(ExecutablePages::release), false)));
    }

    @Override
    public void close() {
        timer.ifPresent(vertx::cancelTimer);
    }
}
