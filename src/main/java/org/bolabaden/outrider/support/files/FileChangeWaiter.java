package org.bolabaden.outrider.support.files;

import java.io.IOException;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Waits for the kernel's word (inotify) that one of some paths has changed. That word is a hint: it does not come for a
 * link further up that is swapped, for a single file that is mounted into a container, or on a network's file system.
 * So the caller also polls. One thread waits, and any may close.
 */
public final class FileChangeWaiter implements AutoCloseable {
    private final WatchService service;

    // The names of interest in each directory; none stands for all.
    private Map<WatchKey, Set<Path>> names = Map.of();

    private boolean hearsEveryWrite;

    private FileChangeWaiter(WatchService service) {
        this.service = service;
    }

    /** Empty if the kernel has no instance of inotify left for this user. */
    public static Optional<FileChangeWaiter> open() {
        try {
            return Optional.of(new FileChangeWaiter(FileSystems.getDefault().newWatchService()));
        } catch (IOException exhausted) {
            return Optional.empty();
        }
    }

    /** Listens from now on for these files, which may be missing, and for the entries of these directories. */
    public void follow(Set<Path> paths) {
        Map<WatchKey, Set<Path>> next = new HashMap<>();
        Set<WatchKey> whole = new HashSet<>();
        MountTable mounts = MountTable.read();
        hearsEveryWrite = true;
        for (Path path : paths) {
            Path real = real(path);
            boolean isDirectory = Files.isDirectory(real);
            Path directory = isDirectory ? real : real.resolveSibling("");
            Optional<WatchKey> key = register(directory);
            if (isDirectory) {
                key.ifPresent(whole::add);
            } else {
                key.ifPresent(
                        one -> next.computeIfAbsent(one, _ -> new HashSet<>()).add(real.getFileName()));
            }
            hearsEveryWrite &= key.isPresent()
                    && !hasLink(path)
                    && mounts.isLocal(directory)
                    && (isDirectory || !mounts.isMountPoint(real));
        }
        whole.forEach(key -> next.put(key, Set.of()));
        names.keySet().stream().filter(key -> !next.containsKey(key)).forEach(WatchKey::cancel);
        names = next;
    }

    /**
     * Returns true if a hint comes whenever one of the followed paths is written, renamed over or deleted. None comes
     * even then if a directory above is replaced.
     */
    public boolean hearsEveryWrite() {
        return hearsEveryWrite;
    }

    private static boolean hasLink(Path path) {
        return Stream.iterate(path.toAbsolutePath(), Objects::nonNull, Path::getParent)
                .anyMatch(Files::isSymbolicLink);
    }

    private static Path real(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException missing) {
            return path.toAbsolutePath();
        }
    }

    private Optional<WatchKey> register(Path directory) {
        try {
            return Optional.of(directory.register(
                    service,
                    StandardWatchEventKinds.ENTRY_CREATE,
                    StandardWatchEventKinds.ENTRY_DELETE,
                    StandardWatchEventKinds.ENTRY_MODIFY));
        } catch (IOException | ClosedWatchServiceException noHints) {
            return Optional.empty();
        }
    }

    /** Returns when one of the paths may have changed, when the time is over, or when this object is closed. */
    public void await(Duration timeout) throws InterruptedException {
        Deadline deadline = Deadline.after(timeout);
        try {
            WatchKey key;
            do {
                key = service.poll(deadline.remaining().toNanos(), TimeUnit.NANOSECONDS);
            } while (key != null && !isOfInterest(key) && !deadline.hasPassed());
        } catch (ClosedWatchServiceException closed) {
            // The caller is stopping.
        }
    }

    private boolean isOfInterest(WatchKey key) {
        Set<Path> watched = names.getOrDefault(key, Set.of());
        List<WatchEvent<?>> events = key.pollEvents();
        key.reset();
        return watched.isEmpty()
                || events.stream().anyMatch(event -> !(event.context() instanceof Path name) || watched.contains(name));
    }

    @Override
    public void close() {
        try {
            service.close();
        } catch (IOException alreadyGone) {
            // Nothing is left to release.
        }
    }
}
