package org.bolabaden.outrider.cli.external;

import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;

/**
 * A Vert.x instance for requests that a command sends itself. It has one event loop and, like the sidecar, uses the
 * system's resolver.
 */
record CliVertxInstance(Vertx vertx) implements AutoCloseable {
    CliVertxInstance() {
        this(start());
    }

    private static Vertx start() {
        System.setProperty("vertx.disableDnsResolver", "true");
        return Vertx.vertx(new VertxOptions()
                .setEventLoopPoolSize(1)
                .setWorkerPoolSize(1)
                .setInternalBlockingPoolSize(2)
                .setFileSystemOptions(
                        new FileSystemOptions().setFileCachingEnabled(false).setClassPathResolvingEnabled(false)));
    }

    @Override
    public void close() {
        vertx.close();
    }
}
