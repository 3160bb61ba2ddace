package org.bolabaden.outrider.features.fleet.traefik;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.settings.CertificatePaths;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.support.files.FileContent;

/**
 * Looks for a Traefik entry point for HTTPS that leaves TLS to its routers ({@link HttpsEntryPoint}). Not thread-safe.
 *
 * <p>It runs if Traefik has certificates and watcher.yaml names neither an entry point nor the API's address. It
 * searches for the API as discovery does. The user did not ask for that search, so a failure is not reported, and the
 * API's response is used only if it shows such an entry point.
 */
final class HttpsEntryPointSearch {
    private final ApiHealth health = new ApiHealth(event -> {});
    private final TraefikSnapshotReader reader;
    private boolean pending;

    HttpsEntryPointSearch(RouterWriter writer) {
        this.reader = new TraefikSnapshotReader(health, writer);
    }

    /**
     * Returns a snapshot from Traefik's API if it shows an HTTPS entry point that leaves TLS to its routers. Otherwise
     * returns the given snapshot.
     */
    TraefikSnapshot complete(TraefikSnapshot known, Configuration configured) {
        NodeSettings settings = configured.settings();
        pending = false;
        if (!HttpsEntryPoint.isUnnamed(settings.traefik())
                || TraefikApi.address(settings.traefik()).isPresent()
                || !hasCertificates(settings)) {
            health.clear();
            return known;
        }
        reader.read(settings, Optional.of(TraefikPoller.edge(configured)), false);
        pending = reader.isPending();
        TraefikSnapshot found = reader.snapshot();
        return found.running()
                .flatMap(running -> HttpsEntryPoint.of(running, settings.traefik()))
                .map(any -> found)
                .orElse(known);
    }

    /** Returns true if the API is expected to answer in a moment. */
    boolean isPending() {
        return pending;
    }

    /** Returns true if the last search found no Traefik that answers, as while it starts. */
    boolean isUnanswered() {
        return health.isUnanswered();
    }

    private static boolean hasCertificates(NodeSettings settings) {
        Stream<Path> ofFleet = DynamicConfigFileReader.outputs(settings.templates()).stream()
                .map(output -> output.resolveSibling(CertificatePaths.TRAEFIK_FILE));
        return Stream.concat(ofFleet, DynamicConfigFileReader.ofOthers(settings.templates()).stream())
                .anyMatch(HttpsEntryPointSearch::namesCertificate);
    }

    private static boolean namesCertificate(Path file) {
        try {
            return FileContent.of(file).text().toLowerCase(Locale.ROOT).contains("certfile");
        } catch (IOException unreadable) {
            return false;
        }
    }
}
