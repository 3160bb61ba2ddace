package org.bolabaden.outrider.features.outputs.proxyfiles;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.config.settings.CertificatePaths;
import org.bolabaden.outrider.features.fleet.traefik.OutriderOwnedRouterFile;
import org.bolabaden.outrider.features.fleet.traefik.OutriderOwnedRouters;
import org.bolabaden.outrider.features.fleet.traefik.PlannedProxyFiles;
import org.bolabaden.outrider.features.fleet.traefik.RouterWriter;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.DiagnosticsProvider;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.files.AtomicFile;
import org.bolabaden.outrider.support.files.FileErrorMessages;
import org.bolabaden.outrider.support.observe.MemoizedResult;
import org.bolabaden.outrider.support.observe.PeriodicWorker;

/**
 * The one writer of the files that lie beside the outputs. It has a thread of its own, so that no passthrough
 * name waits for HAProxy's reload. That thread starts when there is a file to keep.
 *
 * <p>The plan's files are level-triggered: they are compared with each new plan, and every few seconds. The other files
 * are handed over by the stage that knows them, which waits for the result. They come by no plan, because the router to
 * Traefik's API is needed before there is one, and no key may enter one.
 */
public final class ProxyFileWriter implements Stage, DiagnosticsProvider, RouterWriter {

    private static final Duration COMPARE_INTERVAL = Duration.ofSeconds(5);
    private static final Duration AFTER_FAULT = Duration.ofSeconds(1);
    private static final Duration MAX_ITERATION = Duration.ofMinutes(5);

    private final PeriodicWorker worker;
    private final Queue<FutureTask<Boolean>> submitted = new ConcurrentLinkedQueue<>();
    private final MemoizedResult<Map<OutriderOwnedRouterFile, Optional<String>>> printed = new MemoizedResult<>();

    private volatile Optional<String> routersFault = Optional.empty();
    private volatile Optional<String> caFault = Optional.empty();
    private volatile Optional<String> drainFault = Optional.empty();
    private volatile boolean closed;

    // The next three fields are guarded by this object's lock.
    private Desired desired = new Desired(0, PlannedProxyFiles.NONE);
    private PlannedProxyFiles written = PlannedProxyFiles.NONE;
    private long writtenPlan;

    private record Desired(long plan, PlannedProxyFiles files) {}

    private interface Writing {
        void write() throws IOException;
    }

    /** Creates the writer. */
    public ProxyFileWriter(EventSink events) {
        // Report only the exception's class and location, because a message could quote a key.
        this.worker = new PeriodicWorker(
                "proxy-files",
                MAX_ITERATION,
                AFTER_FAULT,
                AFTER_FAULT,
                this::iterate,
                bug -> events.emit(Event.error("outputs_fault")
                        .reason(bug.getClass().getName() + " at "
                                + Stream.of(bug.getStackTrace())
                                        .findFirst()
                                        .map(Object::toString)
                                        .orElse("an unknown place"))));
    }

    /** An earlier process may have left the file that says that this node is drained. */
    @Override
    public boolean isNeeded(Configuration running) {
        return Files.exists(PlannedProxyFiles.DrainFlag.in(running.settings().stateDir()));
    }

    /** Takes the files of a new plan. Never blocks. */
    public synchronized void follow(long plan, PlannedProxyFiles files) {
        if (!files.isEmpty()) {
            worker.start();
        }
        boolean same =
                !worker.isStarted() || (Objects.equals(files, desired.files()) && Objects.equals(files, written));
        desired = new Desired(plan, files);
        if (same) {
            writtenPlan = plan;
            notifyAll();
        } else {
            worker.wake();
        }
    }

    /**
     * Waits until the files of that plan are written, or known not to be. The output of a plan must come after
     * them: its wildcard could serve a host that is passed through, a resolver orders for its hosts at once, and
     * HAProxy refuses it without the CAs.
     */
    public synchronized void await(long plan) throws InterruptedException {
        while (writtenPlan < plan && !closed) {
            wait();
        }
    }

    private Duration iterate() {
        for (FutureTask<Boolean> task = submitted.poll(); task != null; task = submitted.poll()) {
            task.run();
        }
        Desired now = desired();
        try {
            routersFault = writeRouters(now.files());
            caFault = now.files().caCopy().flatMap(copy -> faultOf(() -> write(copy)));
            drainFault = now.files().drain().flatMap(flag -> faultOf(() -> write(flag)));
        } finally {
            written(now);
        }
        return routersFault.isPresent() || caFault.isPresent() || drainFault.isPresent()
                ? AFTER_FAULT
                : COMPARE_INTERVAL;
    }

    private synchronized Desired desired() {
        return desired;
    }

    private synchronized void written(Desired done) {
        written = done.files();
        writtenPlan = Math.max(writtenPlan, done.plan());
        notifyAll();
    }

    /** Writes every file that can be written, and returns the first fault. */
    private Optional<String> writeRouters(PlannedProxyFiles files) {
        List<String> faults = new ArrayList<>();
        printed.of(List.of(files.routers()), files::texts)
                .forEach((file, text) -> faultOf(() -> write(files.outputs(), file, text))
                        .ifPresent(why -> faults.add(file.fileName() + ": " + why)));
        return faults.stream().findFirst();
    }

    private static void write(List<Path> outputs, OutriderOwnedRouterFile file, Optional<String> text)
            throws IOException {
        for (Path beside : outputs) {
            if (text.isPresent()) {
                TraefikRouterFileWriter.keep(beside, file, text.get());
            } else {
                TraefikRouterFileWriter.remove(beside, file);
            }
        }
    }

    private static void write(PlannedProxyFiles.CaCopy copy) throws IOException {
        byte[] content = copy.pem().getBytes(StandardCharsets.US_ASCII);
        if (!Files.exists(copy.file()) || !Arrays.equals(Files.readAllBytes(copy.file()), content)) {
            try (AtomicFile.Pending pending = AtomicFile.prepare(copy.file(), content)) {
                pending.commit();
            }
        }
    }

    /** The file holds a 1, because keepalived multiplies its content by a weight. */
    private static void write(PlannedProxyFiles.DrainFlag flag) throws IOException {
        if (flag.drained() == Files.exists(flag.file())) {
            return;
        }
        if (flag.drained()) {
            AtomicFile.keep(flag.file(), "1\n".getBytes(StandardCharsets.US_ASCII));
        } else {
            Files.deleteIfExists(flag.file());
        }
    }

    private static Optional<String> faultOf(Writing writing) {
        try {
            writing.write();
            return Optional.empty();
        } catch (IOException failed) {
            return Optional.of(FileErrorMessages.describe(failed));
        }
    }

    @Override
    public void keep(List<Path> outputs, OutriderOwnedRouters routers) throws IOException {
        submit(() -> write(outputs, routers.file(), Optional.of(routers.text())));
    }

    @Override
    public void remove(List<Path> outputs, OutriderOwnedRouterFile file) throws IOException {
        submit(() -> write(outputs, file, Optional.empty()));
    }

    /**
     * Gives Traefik these certificates, or removes their file if there are none.
     *
     * @param port Traefik's HTTPS port, whose listener shows which user Traefik runs as
     */
    public void keepForTraefik(Path output, List<ProxyCertificate> certificates, int port) throws IOException {
        submit(() -> TraefikCertificateFile.write(output, certificates, port));
    }

    /** Removes Traefik's file of certificates. */
    public void removeForTraefik(Path output) throws IOException {
        submit(() -> Files.deleteIfExists(CertificatePaths.traefikFileBeside(output)));
    }

    /** Makes HAProxy's directory of certificates hold exactly these. */
    public void keepForHaproxy(Path directory, List<ProxyCertificate> certificates) throws IOException {
        submit(() -> HaproxyCertificateDirectory.write(directory, certificates));
    }

    /** Has this writer's thread write, and waits for it. */
    private void submit(Writing writing) throws IOException {
        FutureTask<Boolean> task = new FutureTask<>(() -> {
            writing.write();
            return true;
        });
        submitted.add(task);
        worker.start();
        if (closed) {
            task.cancel(false);
        }
        worker.wake();
        try {
            task.get();
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof IOException unwritten) {
                throw unwritten;
            }
            throw new IllegalStateException(failed);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new IOException("Outrider is stopping", stopping);
        } catch (CancellationException stopped) {
            throw new IOException("Outrider is stopping", stopped);
        }
    }

    /** Returns why HAProxy's copy of {@code discovery.ca_file} cannot be written. */
    @Override
    public Optional<String> caFault() {
        return caFault;
    }

    @Override
    public List<Cause> causes(Instant now) {
        return routersFault.stream()
                .map(why -> Cause.of(
                        CauseKind.ROUTERS,
                        "",
                        "Outrider cannot update its Traefik routers for node-to-node checks, ACME"
                                + " challenges and TLS passthrough",
                        why,
                        "Let Outrider write into Traefik's directory."))
                .toList();
    }

    @Override
    public List<PeriodicWorker> workers() {
        return List.of(worker);
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            notifyAll();
        }
        worker.close();
        submitted.forEach(task -> task.cancel(false));
    }
}
