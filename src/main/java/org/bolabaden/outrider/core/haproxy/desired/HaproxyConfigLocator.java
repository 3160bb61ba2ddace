package org.bolabaden.outrider.core.haproxy.desired;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.settings.RenderedFileHeader;
import org.bolabaden.outrider.core.haproxy.cfg.BackendSettings;
import org.bolabaden.outrider.core.haproxy.socket.WorkerInfo;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Condition;
import org.bolabaden.outrider.support.files.DirectoryListing;
import org.bolabaden.outrider.support.files.FileContent;

/**
 * Finds the running HAProxy's configuration files. It tries {@code haproxy.config} first, then the {@code -f} arguments
 * of the worker if that process is visible from here, then the files that we write for HAProxy.
 */
public final class HaproxyConfigLocator {
    // Reading a file takes eight times its size of the heap. The most servers that Outrider follows fit into this size.
    private static final long MAX_HAND_WRITTEN = 8 << 20;

    private final Optional<Path> configured;
    private final List<Path> outputs;
    private final HaproxyCommandLineReader commandLine;
    private Optional<WorkerInfo> worker = Optional.empty();
    private Instant started = Instant.EPOCH;
    private volatile long refusedBytes;

    /**
     * The configuration that was found.
     *
     * @param text the content of all files, in the order in which HAProxy reads them; empty if they cannot be read
     * @param ours whether Outrider wrote all the files
     * @param changed whether a user's file was changed after the worker read it
     */
    public record Found(String text, boolean ours, boolean changed) {
        static final Found NOTHING = new Found("", false, false);
    }

    /**
     * Creates the locator of HAProxy's files.
     *
     * @param configured the file or directory that the operator names
     * @param outputs the files that we write for HAProxy
     */
    public HaproxyConfigLocator(Optional<Path> configured, List<Path> outputs) {
        this(configured, outputs, new HaproxyCommandLineReader(Path.of("/proc")));
    }

    HaproxyConfigLocator(Optional<Path> configured, List<Path> outputs, HaproxyCommandLineReader commandLine) {
        this.configured = configured;
        this.outputs = List.copyOf(outputs);
        this.commandLine = commandLine;
    }

    /** Returns true if HAProxy's files may be rendered from templates rather than written by hand. */
    public boolean isRendered() {
        return !outputs.isEmpty();
    }

    /** Returns the note that the worker's files were not read because of their size. Any thread may call it. */
    public Optional<Cause> tooLarge() {
        return Optional.of(refusedBytes)
                .filter(bytes -> bytes > 0)
                .map(bytes -> Cause.of(
                                CauseKind.UNREAD,
                                "haproxy.cfg",
                                "haproxy.cfg is too large to be read",
                                String.format(
                                        Locale.ROOT,
                                        "HAProxy's files have %,d bytes, and the limit is %d MiB, so Outrider knows only what the socket shows",
                                        bytes,
                                        MAX_HAND_WRITTEN >> 20),
                                "Move long lists into map or ACL files, and reload HAProxy.")
                        .as(Condition.WELL));
    }

    /** Reads the worker's configuration files from disk. */
    public Found read(WorkerInfo current) {
        follow(current);
        return Stream.of(configured.map(List::of).orElse(List.of()), commandLine.files(current.pid()), outputs)
                .filter(files -> !files.isEmpty())
                .flatMap(files -> read(files).stream())
                .findFirst()
                .orElse(Found.NOTHING);
    }

    private void follow(WorkerInfo current) {
        // In a container, a HAProxy that has started anew gives its worker the same pid again.
        if (worker.filter(current::continues).isEmpty()) {
            started = Instant.now().minusSeconds(current.uptimeSeconds());
            refusedBytes = 0;
        }
        worker = Optional.of(current);
    }

    /** Finds what the user has written of the worker's configuration. */
    public UserHaproxyConfig ofUser(WorkerInfo current) {
        follow(current);
        Optional<List<Found>> others = Stream.of(
                        configured.map(List::of).orElse(List.of()), commandLine.files(current.pid()))
                .filter(files -> !files.isEmpty())
                .flatMap(files -> besideOutputs(files).stream())
                .findFirst();
        Map<String, BackendServerLines> backends = new HashMap<>();
        boolean everything = !isRendered();
        for (Found file : others.orElse(List.of())) {
            if (file.ours()) {
                everything = false;
            } else {
                backends.putAll(BackendServerLines.byBackend(file.text()));
            }
        }
        if (!backends.isEmpty()) {
            // HAProxy may read a copy of what the user's own template renders, which has no header.
            read(outputs)
                    .ifPresent(rendered -> backends.keySet()
                            .removeAll(BackendServerLines.byBackend(rendered.text())
                                    .keySet()));
        }
        // The defaults of one file hold for the backends of the next.
        List<Found> files = others.orElse(List.of());
        return new UserHaproxyConfig(
                everything,
                backends,
                backends.isEmpty()
                        ? Map.of()
                        : BackendSettings.byBackend(
                                files.stream().map(Found::text).collect(Collectors.joining()),
                                files.stream().anyMatch(Found::changed)));
    }

    /** Reads each file but those that we write; empty if one cannot be read. */
    private Optional<List<Found>> besideOutputs(List<Path> named) {
        try {
            List<Found> found = new ArrayList<>();
            for (Path file : files(named)) {
                if (!isOutput(file)) {
                    found.add(read(List.of(file)).orElseThrow(IOException::new));
                }
            }
            return Optional.of(found);
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    private boolean isOutput(Path file) throws IOException {
        for (Path output : outputs) {
            if (output.equals(file) || (Files.exists(output) && Files.isSameFile(output, file))) {
                return true;
            }
        }
        return false;
    }

    /** Reads all the files, or returns empty if one cannot be read, since its content may matter. */
    private Optional<Found> read(List<Path> named) {
        try {
            StringBuilder text = new StringBuilder();
            boolean ours = true;
            boolean changed = false;
            for (Path file : files(named)) {
                String one = new String(FileContent.of(file).bytes(), StandardCharsets.ISO_8859_1);
                text.append(one).append('\n');
                if (!RenderedFileHeader.isOurs(one) && !outputs.contains(file)) {
                    ours = false;
                    // The change time is used, because a file that was moved here keeps its older modification time.
                    changed |= ((FileTime) Files.getAttribute(file, "unix:ctime"))
                            .toInstant()
                            .isAfter(started);
                }
            }
            return Optional.of(new Found(text.toString(), ours, changed));
        } catch (IOException | UnsupportedOperationException unreadable) {
            return Optional.empty();
        }
    }

    /** Expands each directory as HAProxy does: to its {@code .cfg} files, sorted by name. */
    private List<Path> files(List<Path> named) throws IOException {
        List<Path> files = new ArrayList<>();
        for (Path path : named) {
            if (Files.isDirectory(path)) {
                DirectoryListing.of(path).stream()
                        .filter(file -> file.getFileName().toString().matches("[^.].*\\.cfg"))
                        .forEach(files::add);
            } else {
                files.add(path);
            }
        }
        if (!isRendered()) {
            requireReadableSize(files);
        }
        return files;
    }

    private void requireReadableSize(List<Path> files) throws IOException {
        long size = 0;
        for (Path file : files) {
            size += Files.size(file);
        }
        if (size > MAX_HAND_WRITTEN) {
            refusedBytes = size;
            throw new IOException("HAProxy's files have " + size + " bytes");
        }
    }
}
