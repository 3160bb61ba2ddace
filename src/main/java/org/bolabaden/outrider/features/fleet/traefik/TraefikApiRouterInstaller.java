package org.bolabaden.outrider.features.fleet.traefik;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;

/**
 * Keeps the {@link ApiRouterFile} beside the output, at the {@link ApiEntryPointSelector}. Not thread-safe.
 *
 * <p>Traefik reads no file of a directory if it may not read one of them, and one that starts then never looks again.
 * So the file is always as readable as the output; it holds no secret.
 */
final class TraefikApiRouterInstaller {
    // The time that Traefik gets to load the router file. It waits for 2 s before it reads a directory that has changed
    // again.
    static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final ApiRouterCredentials credentials;
    private final ApiEntryPointSelector entryPoints;
    private final RouterWriter writer;
    private Optional<Written> last = Optional.empty();
    private List<InetAddress> sources = List.of(InetAddress.getLoopbackAddress());
    private boolean unlogged;

    private record Written(Path file, ApiRouterFile routers) {}

    TraefikApiRouterInstaller(
            ApiRouterCredentials credentials, ApiEntryPointSelector entryPoints, RouterWriter writer) {
        this.writer = writer;
        this.credentials = credentials;
        this.entryPoints = entryPoints;
    }

    /**
     * Writes the file if it is missing or has to change.
     *
     * @param addresses this machine's addresses
     */
    void keep(Path output, NodeSettings.Traefik traefik, List<InetAddress> addresses) throws IOException {
        Path file = OutriderOwnedRouterFile.API.beside(output);
        if (last.isEmpty() && Files.isReadable(file)) {
            entryPoints.resume(
                    ApiRouterFile.entryPointsIn(new String(Files.readAllBytes(file), StandardCharsets.UTF_8)));
        }
        sources = addresses;
        writeIfChanged(output, traefik);
    }

    /**
     * Takes the router off the entry points that Traefik lacks, or at which it does harm. Writes no file where there is
     * none.
     */
    void confine(Path output, NodeSettings.Traefik traefik, TraefikConfig running) throws IOException {
        if (exists(output)) {
            entryPoints.confine(traefik, running);
            writeIfChanged(output, traefik);
        }
    }

    private void writeIfChanged(Path output, NodeSettings.Traefik traefik) throws IOException {
        Path file = OutriderOwnedRouterFile.API.beside(output);
        Written next = new Written(
                file,
                new ApiRouterFile(
                        credentials, sources, entryPoints.names(traefik), entryPoints.needsDefaults(), unlogged));
        if (!last.equals(Optional.of(next)) || !Files.exists(file)) {
            try {
                writer.keep(List.of(output), next.routers());
            } catch (IOException refused) {
                throw new IOException(
                        ApiRouterFile.NAME + " cannot be written in " + file.getParent()
                                + "; see that this directory exists, is mounted where Outrider runs, has free space, and is writable by Outrider's user",
                        refused);
            }
            last = Optional.of(next);
        }
    }

    /** Sets whether the file keeps the router out of Traefik's access log, from the next {@link #keep} on. */
    void unlogged(boolean next) {
        unlogged = next;
    }

    /** Returns true if this or an earlier process has written the file. */
    static boolean exists(Path output) {
        return Files.exists(OutriderOwnedRouterFile.API.beside(output));
    }
}
