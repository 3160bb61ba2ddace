package org.bolabaden.outrider.core.haproxy.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.haproxy.HaproxyProcess;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.core.haproxy.Plans;
import org.bolabaden.outrider.core.haproxy.desired.HaproxyConfigLocator;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeSocket;
import org.bolabaden.outrider.core.haproxy.socket.Ticker;
import org.bolabaden.outrider.support.events.Cause;

/**
 * A real HAProxy with the backend {@code pool} and a {@code server-state-file}, to which a test applies plans step by
 * step.
 */
final class SteppedSync implements AutoCloseable {
    final HaproxyProcess haproxy;
    Runnable afterNextCommands = () -> {};
    private final Path directory;
    private HaproxyReconciler sync;
    private long sequence;
    private long nanos;

    SteppedSync(Path directory, HaproxyVersion version, String... backend) throws IOException {
        this.directory = directory;
        Files.writeString(directory.resolve("saved"), "1\n");
        haproxy = HaproxyProcess.of(version)
                .masterWorker()
                .section("global", List.of("server-state-file " + directory.resolve("saved")))
                .backend("pool", "load-server-state-from-file global", "balance roundrobin", String.join("\n", backend))
                .start();
        start("state");
    }

    /** Starts an Outrider with the state directory of that name. Its clock moves only by {@link #skip}. */
    void start(String state) throws IOException {
        sync = new HaproxyReconciler(
                new RuntimeSocket(haproxy.socket(), Duration.ofMinutes(1)),
                new HaproxyConfigLocator(Optional.of(haproxy.file()), List.of()),
                Optional.of(new ServerOverridesFile(Files.createDirectories(directory.resolve(state)), _ -> {})),
                _ -> {},
                new ReconcileMetricsListener() {
                    @Override
                    public void commands(int accepted, int refused) {
                        Runnable once = afterNextCommands;
                        afterNextCommands = () -> {};
                        once.run();
                    }
                },
                PrimaryFailoverListener.NONE,
                new Ticker() {
                    @Override
                    public long nanos() {
                        return nanos;
                    }

                    @Override
                    public void sleep(long time) {
                        Ticker.SYSTEM.sleep(time);
                    }
                });
    }

    void skip(Duration time) {
        nanos += time.toNanos();
    }

    /** Ends Outrider without handing anything back. */
    void kill() {
        sync.close();
    }

    void apply(Plans plans) throws IOException {
        sync.refresh();
        assertThat(sync.converge(plans.plan(++sequence)).proven()).isTrue();
    }

    /** Renews the holds, as the reconcile loop does four times a second. */
    void renew(Plans plans) throws IOException {
        skip(Duration.ofMillis(250));
        if (!sync.renewHolds()) {
            apply(plans);
        }
    }

    /** Moves the rests on after that time. */
    void glance(Duration later) throws IOException {
        skip(later);
        assertThat(sync.glance()).isTrue();
    }

    String actions() {
        return sync.snapshot()
                .orElseThrow()
                .actions()
                .values()
                .iterator()
                .next()
                .summary();
    }

    boolean holdsServers() {
        return sync.holdsServers();
    }

    void saveStates() throws IOException {
        Files.writeString(directory.resolve("saved"), haproxy.byHand("show servers state") + "\n");
    }

    void reload() throws IOException, InterruptedException {
        long old = haproxy.read().worker().pid();
        haproxy.reload();
        await().atMost(Duration.ofMinutes(1))
                .ignoreExceptions()
                .during(Duration.ofMillis(300))
                .until(() -> haproxy.read().worker().pid() != old);
    }

    String weights() {
        return haproxy.read().servers().values().stream()
                .map(server -> Integer.toString(server.weight()))
                .collect(Collectors.joining(" "));
    }

    String notes() {
        return ConfigMismatchWarnings.of(sync.snapshot().orElseThrow())
                .map(Cause::why)
                .collect(Collectors.joining());
    }

    @Override
    public void close() {
        sync.close();
        haproxy.close();
    }
}
