package org.bolabaden.outrider.features.certificates.store;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.bolabaden.outrider.core.config.settings.CertificatePaths;
import org.bolabaden.outrider.core.config.settings.DiscoverySettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeSocket;
import org.bolabaden.outrider.features.outputs.proxyfiles.ProxyFileWriter;
import org.bolabaden.outrider.support.events.Fault;
import org.bolabaden.outrider.support.files.FailureReportingStateWriter;
import org.bolabaden.outrider.support.files.FileErrorMessages;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Gives the proxies their certificates: when these change, when HAProxy has a new worker, and twice a minute in case a
 * file was removed. Not thread-safe.
 */
final class CertificateDeployer {
    private static final Duration COMPARE_AGAIN = Duration.ofSeconds(30);
    private static final int HTTPS = 443;

    private final ProxyFileWriter writer;
    private final Optional<Path> traefikOutput;
    private final int traefikPort;
    private final Optional<Path> haproxy;
    private final Optional<RuntimeSocket> socket;
    private final Supplier<Optional<Long>> worker;
    private List<CertificateWithKey> written = List.of();
    private Deadline nextComparison = Deadline.now();
    private Optional<Loaded> loaded = Optional.empty();

    private record Loaded(List<CertificateWithKey> certificates, long worker) {}

    /**
     * Creates the deployer without writing anything.
     *
     * @param worker the process id of HAProxy's worker; empty while it does not answer
     */
    CertificateDeployer(NodeSettings settings, ProxyFileWriter writer, Supplier<Optional<Long>> worker) {
        this.writer = writer;
        this.traefikOutput = CertificatePaths.traefikOutput(settings);
        this.traefikPort = settings.discovery()
                .flatMap(DiscoverySettings::edge)
                .map(edge -> Endpoint.of(edge).port())
                .orElse(HTTPS);
        this.haproxy = CertificatePaths.haproxyDirectory(settings);
        this.socket = settings.haproxy().socket().map(RuntimeSocket::new);
        this.worker = worker;
    }

    /** Gives the certificates to the proxies, and returns the faults. What failed is retried in the next call. */
    List<Fault> deliver(List<CertificateWithKey> certificates) {
        List<Fault> faults = new ArrayList<>();
        if (!certificates.equals(written) || nextComparison.hasPassed()) {
            traefikOutput
                    .flatMap(output -> write(
                            "Traefik",
                            CertificatePaths.traefikFileBeside(output),
                            () -> writer.keepForTraefik(output, PemBundleCodec.forProxies(certificates), traefikPort)))
                    .ifPresent(faults::add);
            haproxy.flatMap(directory -> write(
                            "HAProxy",
                            directory,
                            () -> writer.keepForHaproxy(directory, PemBundleCodec.forProxies(certificates))))
                    .ifPresent(faults::add);
            written = certificates;
            nextComparison = faults.isEmpty() ? Deadline.after(COMPARE_AGAIN) : Deadline.now();
        }
        updateHaproxy(certificates).ifPresent(faults::add);
        return faults;
    }

    private static Optional<Fault> write(String proxy, Path directory, FailureReportingStateWriter.Writing writing) {
        try {
            writing.write();
            return Optional.empty();
        } catch (IOException failed) {
            return Optional.of(CertificateFault.of(
                    directory.toString(),
                    "The certificates for " + proxy + " cannot be written",
                    FileErrorMessages.describe(failed),
                    "Let Outrider's user write " + directory + ", and the proxy's user read it."));
        }
    }

    private Optional<Fault> updateHaproxy(List<CertificateWithKey> certificates) {
        Optional<Loaded> now = worker.get().map(pid -> new Loaded(certificates, pid));
        if (haproxy.isEmpty() || socket.isEmpty() || now.isEmpty() || now.equals(loaded)) {
            return Optional.empty();
        }
        try {
            loaded = Optional.empty();
            new HaproxyCertificateUpdater(socket.get(), haproxy.get()).follow(certificates);
            loaded = now;
            return Optional.empty();
        } catch (IOException failed) {
            return Optional.of(CertificateFault.of(
                    "haproxy.socket",
                    "HAProxy rejects a certificate",
                    String.valueOf(failed.getMessage()),
                    "Give HAProxy's runtime socket 'level admin', or reload HAProxy, which then reads " + haproxy.get()
                            + "."));
        }
    }
}
