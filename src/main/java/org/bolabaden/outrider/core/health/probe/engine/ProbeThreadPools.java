package org.bolabaden.outrider.core.health.probe.engine;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.bolabaden.outrider.support.process.ProcessRunner;

/**
 * The probe engine's threads for work that blocks or takes long. They exist only while needed: a node whose backends
 * are addresses without TLS has none.
 *
 * @param lookups resolve host names
 * @param slowLookups resolve the names that got no response last time; they are few, since a name server that is down
 *     holds each for many seconds
 * @param tls compute handshakes, with one thread for each processor
 * @param runner run the commands of {@code exec} checks, each on its own thread
 */
record ProbeThreadPools(
        BlockingHostNameResolver names,
        ExecutorService lookups,
        ExecutorService slowLookups,
        ExecutorService tls,
        ProcessRunner runner)
        implements AutoCloseable {
    // The number of lookup threads. If the name server is down at the start, each lookup holds a thread for ten
    // seconds, and even names from the hosts file have to wait for a free one.
    private static final int LOOKUPS = 16;
    private static final int SLOW_LOOKUPS = 4;

    // The size of a worker pool's queue, above the number of host names or running checks. If it is ever full, the
    // probe loop does the work itself, slowly.
    private static final int QUEUED = 65_536;

    static ProbeThreadPools start(BlockingHostNameResolver names) {
        return new ProbeThreadPools(
                names,
                pool("probe-resolver", LOOKUPS),
                pool("probe-patient", SLOW_LOOKUPS),
                pool("probe-tls", Runtime.getRuntime().availableProcessors()),
                new ProcessRunner(ExternalCommand.OPTIONS));
    }

    @Override
    public void close() {
        lookups.shutdownNow();
        slowLookups.shutdownNow();
        tls.shutdownNow();
        runner.close();
    }

    private static ExecutorService pool(String name, int threads) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                threads,
                threads,
                10,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(QUEUED),
                Thread.ofPlatform().daemon().name(name + "-", 0).factory(),
                new ThreadPoolExecutor.CallerRunsPolicy());
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }
}
