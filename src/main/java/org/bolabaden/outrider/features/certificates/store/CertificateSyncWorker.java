package org.bolabaden.outrider.features.certificates.store;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.settings.CertificateSettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.features.fleet.certificates.CertificateMetadata;
import org.bolabaden.outrider.features.fleet.certificates.PeerCertificateSource;
import org.bolabaden.outrider.features.outputs.proxyfiles.ProxyFileWriter;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.events.Fault;
import org.bolabaden.outrider.support.events.Faults;
import org.bolabaden.outrider.support.observe.PeriodicWorker;
import org.bolabaden.outrider.support.observe.ThreadHeartbeat;

/** The thread that imports, fetches and delivers certificates, for one set of settings. */
final class CertificateSyncWorker implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofSeconds(2);
    private static final Duration UNTIL_FILES_SETTLE = Duration.ofMillis(500);
    // The thread counts as stuck if one iteration takes longer. An iteration may fetch a thousand certificates from a
    // peer, at
    // up to three seconds each.
    private static final Duration MAX_ITERATION = Duration.ofHours(1);

    private final Context context;
    private final CertificateStore store;
    private final Optional<CertificateImportReader> imports;
    private final PeerCertificateFetcher fetcher;
    private final CertificateDeployer deployer;
    private final PeriodicWorker worker;
    private List<CertificateMetadata> announced = List.of();

    /**
     * The collaborators of a {@link CertificateSyncWorker}.
     *
     * @param hosts the names that this node serves
     * @param haproxyWorker the process id of HAProxy's worker; empty while it does not answer
     * @param changed is called after the proxies were given other certificates
     */
    record Context(
            PeerCertificateSource peers,
            ProxyFileWriter files,
            Supplier<Set<String>> hosts,
            Supplier<Optional<Long>> haproxyWorker,
            Runnable changed,
            Faults faults,
            EventSink events,
            InstantSource clock) {}

    /** Creates the worker and starts its thread. */
    CertificateSyncWorker(NodeSettings settings, CertificateStore store, Context context) {
        this.context = context;
        this.store = store;
        this.imports = settings.certificates()
                .flatMap(CertificateSettings::importDir)
                .map(directory -> new CertificateImportReader(directory, settings.node(), settings.caFilesOfSites()));
        this.fetcher = new PeerCertificateFetcher(context.peers(), store);
        this.deployer = new CertificateDeployer(settings, context.files(), context.haproxyWorker());
        // Report only the exception's class and location, because a library's message could quote a key.
        this.worker = new PeriodicWorker(
                "certificates",
                MAX_ITERATION,
                PAUSE,
                PAUSE,
                this::iterate,
                bug -> context.events()
                        .emit(Event.error("certificates_fault")
                                .reason(bug.getClass().getName() + " at "
                                        + Stream.of(bug.getStackTrace())
                                                .limit(5)
                                                .toList())));
        worker.start();
    }

    private Duration iterate() throws InterruptedException {
        Instant now = context.clock().instant();
        Predicate<CertificateMetadata> worthKeeping =
                certificate -> CertificateRetentionPolicy.isWorthKeeping(certificate, context.hosts(), now);
        imports.ifPresent(reader -> reader.scan(now).stream()
                .filter(certificate -> worthKeeping.test(certificate.metadata()))
                .forEach(certificate -> store.take(certificate, now)));
        fetcher.fetch(worthKeeping, now);
        store.retain(worthKeeping);
        List<Fault> faults = new ArrayList<>(deliver(now));
        faults.addAll(fetcher.faults());
        imports.ifPresent(reader -> faults.addAll(reader.faults()));
        context.faults().set(faults);
        return imports.filter(CertificateImportReader::isChanging).isPresent() ? UNTIL_FILES_SETTLE : PAUSE;
    }

    private List<Fault> deliver(Instant now) {
        List<CertificateWithKey> all = store.all();
        List<CertificateMetadata> metadata =
                all.stream().map(CertificateWithKey::metadata).toList();
        List<Fault> faults = deployer.deliver(all.stream()
                .filter(certificate -> CertificateRetentionPolicy.isServed(certificate.metadata(), metadata, now))
                .toList());
        if (!metadata.equals(announced)) {
            announced = metadata;
            context.changed().run();
        }
        return faults;
    }

    void wake() {
        worker.wake();
    }

    ThreadHeartbeat heartbeat() {
        return worker.heartbeat();
    }

    @Override
    public void close() {
        worker.close();
    }
}
