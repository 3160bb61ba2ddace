package org.bolabaden.outrider.features.fleet.discovery.hops;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.settings.DiscoverySettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.HopProbeResult;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.HopProbeSnapshot;
import org.bolabaden.outrider.features.fleet.discovery.localroutes.TraefikCapabilitiesReader;
import org.bolabaden.outrider.features.fleet.traefik.PlannedProxyFiles;
import org.bolabaden.outrider.support.files.FileAttributesFingerprint;
import org.bolabaden.outrider.support.files.FileContent;

/**
 * The certificates of {@code discovery.ca_file} for the proxies, whose containers may see no other directory than that
 * of their output. Traefik gets them as text in its file, and HAProxy gets a copy beside its file. Safe for use
 * by several threads.
 */
public final class NodeCaCertificates {
    private static final String COPY = "outrider-nodes.pem";
    // Only the certificates are copied, so that a private key in the same file does not spread.
    private static final Pattern CERTIFICATE =
            Pattern.compile("-----BEGIN CERTIFICATE-----[A-Za-z0-9+/=\\s]++-----END CERTIFICATE-----");

    private List<Object> stamp = List.of();
    private String text = "";

    /**
     * Returns the certificates as PEM text; empty if no {@code ca_file} is set. If the file cannot be read for a
     * moment, its last text is returned.
     */
    public synchronized String text(NodeSettings settings) {
        Optional<Path> file = settings.discovery().flatMap(DiscoverySettings::caFile);
        if (file.isEmpty()) {
            return "";
        }
        try {
            List<Object> now = List.of(file.get(), FileAttributesFingerprint.of(file.get()));
            if (!now.equals(stamp)) {
                text = CERTIFICATE
                        .matcher(FileContent.of(file.get()).text())
                        .results()
                        .map(found -> found.group().replace("\r", "") + "\n")
                        .collect(Collectors.joining());
                stamp = now;
            }
        } catch (IOException unreadable) {
            // Keep the certificates that were read last. The health checks of the discovered backends report that
            // ca_file is unreadable.
        }
        return text;
    }

    /**
     * Returns the path of HAProxy's copy of the certificates; empty if there is no {@code ca_file}, or no file for
     * HAProxy.
     */
    public static Optional<Path> copy(NodeSettings settings) {
        return settings.discovery()
                .flatMap(DiscoverySettings::caFile)
                .flatMap(any -> TraefikCapabilitiesReader.haproxyFile(settings))
                .map(output -> output.toAbsolutePath().resolveSibling(COPY));
    }

    /** Returns true if a PROXY hop needs HAProxy's copy. */
    public static boolean isNeeded(NodeSettings settings, HopProbeSnapshot hops) {
        return copy(settings).isPresent() && hops.results().values().stream().anyMatch(HopProbeResult::carries);
    }

    /** Returns HAProxy's copy of these certificates; empty if no PROXY hop needs it, or there are none. */
    public static Optional<PlannedProxyFiles.CaCopy> desiredCopy(
            NodeSettings settings, HopProbeSnapshot hops, String text) {
        if (text.isEmpty() || !isNeeded(settings, hops)) {
            return Optional.empty();
        }
        return copy(settings).map(file -> new PlannedProxyFiles.CaCopy(file, text));
    }
}
