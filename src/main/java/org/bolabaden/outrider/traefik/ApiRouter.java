package org.bolabaden.outrider.traefik;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.files.AtomicFile;
import org.bolabaden.outrider.files.DraftDirectory;
import org.bolabaden.outrider.registry.NodeSettings;

/**
 * Keeps the {@link ApiRouterFile} beside the rendered file, and adapts it while a running Traefik does not load it. Not thread-safe.
 *
 * <p>Traefik reads no file of a directory if it may not read one of them, and one that starts then never looks again. So the file is
 * always as readable as the rendered file; it holds no secret. If Traefik has not loaded it after twice the {@link #PATIENCE}, the entry
 * point may not be among the default ones, and the usual names are tried in turn. The time during which Traefik is absent does not count.
 */
final class ApiRouter {
    // The time that Traefik gets to load the router file. It waits for 2 s before it reads a directory that has changed
    // again.
    static final Duration PATIENCE = Duration.ofSeconds(6);

    private static final List<String> USUAL_ENTRY_POINTS = List.of("websecure", "https", "web", "http");

    private final ApiKey key;
    private final Duration patience;
    private Optional<Written> last = Optional.empty();
    private Optional<Long> ignoredSince = Optional.empty();
    private int attempt;
    private boolean unlogged;

    private record Written(Path file, String text) {}

    ApiRouter(ApiKey key, Duration patience) {
        this.key = key;
        this.patience = patience;
    }

    /**
     * Writes the file if it is missing or has to change.
     *
     * @param sources this machine's addresses
     */
    void keep(Path rendered, NodeSettings.Traefik settings, List<InetAddress> sources) throws IOException {
        Path file = rendered.resolveSibling(ApiRouterFile.NAME);
        // Traefik logs an error for each name that it lacks, so no name is guessed where watcher.yaml gives one.
        List<String> entryPoints = Stream.of(
                        settings.httpsEntryPoint().or(this::guessedEntryPoint), settings.httpEntryPoint())
                .flatMap(Optional::stream)
                .distinct()
                .toList();
        Written next = new Written(file, ApiRouterFile.text(key, sources, entryPoints, unlogged));
        if (!last.equals(Optional.of(next)) || !Files.exists(file)) {
            try {
                write(file, rendered, next.text());
            } catch (IOException refused) {
                throw new IOException(RunningTraefik.ROUTER_NOT_WRITTEN + " in " + file.getParent(), refused);
            }
            last = Optional.of(next);
        }
    }

    /** Sets whether the file keeps the router out of Traefik's access log, from the next {@link #keep} on. */
    void unlogged(boolean wanted) {
        unlogged = wanted;
    }

    /** Returns true if this or an earlier process has written the file. */
    static boolean exists(Path rendered) {
        return Files.exists(rendered.resolveSibling(ApiRouterFile.NAME));
    }

    private Optional<String> guessedEntryPoint() {
        return attempt < 2
                ? Optional.empty()
                : USUAL_ENTRY_POINTS.stream().skip(attempt - 2L).findFirst();
    }

    /** Notes that Traefik runs and has not loaded Outrider's router to the API. */
    void ignored() {
        long now = System.nanoTime();
        long since = ignoredSince.orElse(now);
        boolean over = now - since >= patience.toNanos();
        ignoredSince = Optional.of(over ? now : since);
        attempt = Math.min(attempt + (over ? 1 : 0), USUAL_ENTRY_POINTS.size() + 2);
    }

    /** Notes that Traefik has loaded Outrider's router to the API, or is absent. */
    void notIgnored() {
        ignoredSince = Optional.empty();
    }

    /**
     * Records that Traefik is not running. It may come back with other entry points, so if all guessed entry point
     * names have failed, the guessing starts again.
     */
    void absent() {
        notIgnored();
        attempt = attempt > USUAL_ENTRY_POINTS.size() + 1 ? 1 : attempt;
    }

    /** Returns true if Traefik has not had the time yet to load the file. */
    boolean isPending() {
        return ignoredSince.isPresent() && attempt < 2;
    }

    /** Writes a file with the group and permissions of the rendered file. */
    static void write(Path file, Path rendered, String text) throws IOException {
        DraftDirectory.makeBeside(file);
        try (AtomicFile.Pending pending = AtomicFile.prepare(file, text.getBytes(StandardCharsets.UTF_8))) {
            Set<PosixFilePermission> mode = new HashSet<>(PosixFilePermissions.fromString("rw-r--r--"));
            if (Files.exists(rendered)) {
                mode.retainAll(Files.getPosixFilePermissions(rendered));
                try {
                    Files.setAttribute(pending.path(), "unix:gid", Files.getAttribute(rendered, "unix:gid"));
                } catch (FileSystemException notMember) {
                    // Outrider is no member of the rendered file's group, so the new file keeps Outrider's own.
                }
            }
            Files.setPosixFilePermissions(pending.path(), mode);
            pending.commit();
        }
    }
}
