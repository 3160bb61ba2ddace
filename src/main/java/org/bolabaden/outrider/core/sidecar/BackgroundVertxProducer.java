package org.bolabaden.outrider.core.sidecar;

import io.smallrye.common.annotation.Identifier;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.util.concurrent.TimeUnit;
import org.bolabaden.outrider.support.internals.VertxLoops;

/**
 * Provides the event loop and the workers of the stages: Sentinels, peers and their store. Quarkus' own are left to the
 * HTTP interface, so that its clients, however many and however slow, share no thread with the stages that decide.
 */
@Dependent
public class BackgroundVertxProducer {
    /** The identifier by which the stages' {@link Vertx} is injected. */
    public static final String NAME = "stages";

    /** The name of the event loop's thread. */
    static final String EVENT_LOOP = "stages-eventloop";

    // The workers parse peers' responses and write state files: a few at once, each for milliseconds.
    private static final int WORKERS = 4;
    private static final int INTERNAL = 2;

    @Produces
    @Singleton
    @Identifier(NAME)
    Vertx vertx() {
        // The names tell these threads from those of Quarkus.
        return VertxLoops.withThreadNames(
                options(), name -> name.replaceFirst("^vert\\.x-", "stages-").replace("-thread-", "-"));
    }

    private static VertxOptions options() {
        return new VertxOptions()
                .setEventLoopPoolSize(1)
                .setWorkerPoolSize(WORKERS)
                .setInternalBlockingPoolSize(INTERNAL)
                // ThreadWatchdog reports blocked threads, so Vert.x' own check for them is silent until that stops it.
                .setBlockedThreadCheckInterval(1)
                .setBlockedThreadCheckIntervalUnit(TimeUnit.HOURS)
                .setFileSystemOptions(
                        new FileSystemOptions().setFileCachingEnabled(false).setClassPathResolvingEnabled(false));
    }
}
