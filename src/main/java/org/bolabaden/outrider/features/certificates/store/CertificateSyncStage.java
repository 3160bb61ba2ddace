package org.bolabaden.outrider.features.certificates.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.config.settings.CertificatePaths;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.features.fleet.certificates.NodeCertificateInventory;
import org.bolabaden.outrider.features.fleet.certificates.PeerCertificateSource;
import org.bolabaden.outrider.features.fleet.certificates.PeerCertificateStatus;
import org.bolabaden.outrider.features.outputs.proxyfiles.ProxyFileWriter;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.events.Fault;
import org.bolabaden.outrider.support.events.Faults;
import org.bolabaden.outrider.support.files.FileErrorMessages;
import org.bolabaden.outrider.support.observe.Signal;
import org.bolabaden.outrider.support.observe.ThreadHeartbeat;

/**
 * Keeps the certificates of the fleet on this node while {@code certificates:} is set. Without it, the stage has no
 * thread.
 */
public final class CertificateSyncStage implements Stage, FleetCertificateRepository {
    private final CertificateSyncWorker.Context context;
    private final Runnable reportListener;

    /** Fires when {@link #held} or {@link #peers} has changed. */
    public final Signal changes = new Signal();

    private volatile Optional<Running> running = Optional.empty();
    private volatile Optional<Registry> registry = Optional.empty();
    private volatile String orders = NodeCertificateInventory.NO_ORDERS;
    private Optional<NodeSettings> settings = Optional.empty();

    private record Running(CertificateStore store, CertificateSyncWorker worker) {}

    /**
     * Creates the stage, which does nothing until it is configured.
     *
     * @param haproxyWorker the process id of HAProxy's worker; empty while it does not answer
     * @param reportListener is run when {@link #report} has changed
     */
    public CertificateSyncStage(
            PeerCertificateSource peers,
            ProxyFileWriter files,
            Supplier<Optional<Long>> haproxyWorker,
            Runnable reportListener,
            EventSink events,
            InstantSource clock) {
        this.reportListener = reportListener;
        this.context = new CertificateSyncWorker.Context(
                peers,
                files,
                () -> registry.map(TlsHostNames::of).orElse(Set.of()),
                haproxyWorker,
                this::changed,
                new Faults(events),
                events,
                clock);
    }

    @Override
    public void configure(Configuration configuration) {
        registry = Optional.of(configuration.registry());
        NodeSettings next = configuration.settings();
        if (settings.filter(next::equals).isPresent()) {
            return;
        }
        settings = Optional.of(next);
        close();
        if (next.certificates().isEmpty()) {
            running = Optional.empty();
            context.faults().set(removeTraefikFile(next));
            return;
        }
        CertificateStore store = running.map(Running::store).orElseGet(() -> load(next));
        running = Optional.of(new Running(store, new CertificateSyncWorker(next, store, context)));
    }

    private CertificateStore load(NodeSettings next) {
        List<Path> delivered = Stream.of(CertificatePaths.traefikFile(next), CertificatePaths.haproxyDirectory(next))
                .flatMap(Optional::stream)
                .toList();
        return new CertificateStore(
                next.stateDir(), delivered, context.events(), context.clock().instant());
    }

    /**
     * Deletes Traefik's certificate file, because a certificate in it keeps Traefik's own resolver from ordering, even
     * after it has expired.
     */
    private List<Fault> removeTraefikFile(NodeSettings next) {
        Optional<Path> traefikOutput = CertificatePaths.traefikOutput(next)
                .filter(output -> Files.exists(CertificatePaths.traefikFileBeside(output)));
        try {
            if (traefikOutput.isPresent()) {
                context.files().removeForTraefik(traefikOutput.get());
            }
            return List.of();
        } catch (IOException failed) {
            return List.of(CertificateFault.of(
                    CertificatePaths.TRAEFIK_FILE,
                    "Traefik still has Outrider's certificates, which Outrider no longer renews",
                    FileErrorMessages.describe(failed),
                    "Remove the file."));
        }
    }

    /** Returns this node's report for its peers, or empty if {@code certificates:} is not set. */
    public Optional<NodeCertificateInventory> report() {
        return running.map(
                current -> new NodeCertificateInventory(current.store().metadata(), orders));
    }

    /** Returns the certificate with this fingerprint, including its private key. The caller must seal it. */
    public Optional<String> textForPeer(String fingerprint) {
        return held().stream()
                .filter(certificate -> certificate.metadata().fingerprint().equals(fingerprint))
                .findFirst()
                .map(PemBundleCodec::write);
    }

    /** Called when a peer's report or reachability has changed. It never blocks. */
    public void peersChanged() {
        running.ifPresent(current -> current.worker().wake());
        changes.fire();
    }

    private void changed() {
        reportListener.run();
        changes.fire();
    }

    @Override
    public List<CertificateWithKey> held() {
        return running.map(current -> current.store().all()).orElse(List.of());
    }

    @Override
    public List<PeerCertificateStatus> peers() {
        return context.peers().all();
    }

    @Override
    public boolean add(CertificateWithKey certificate) {
        running.ifPresent(current -> {
            current.store().take(certificate, context.clock().instant());
            current.worker().wake();
        });
        return held().contains(certificate);
    }

    @Override
    public void publish(String state) {
        if (!state.equals(orders)) {
            orders = state;
            reportListener.run();
        }
    }

    public List<Cause> faults() {
        return context.faults().causes();
    }

    @Override
    public Stream<ThreadHeartbeat> heartbeats() {
        return running.stream().map(current -> current.worker().heartbeat());
    }

    @Override
    public void close() {
        running.ifPresent(current -> current.worker().close());
    }
}
