package org.bolabaden.outrider.core.config.load;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.config.yaml.SourceFile;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.files.DirectoryListing;
import org.bolabaden.outrider.support.files.FileAttributesFingerprint;
import org.bolabaden.outrider.support.files.FileChangeWaiter;
import org.bolabaden.outrider.support.observe.PeriodicWorker;
import org.bolabaden.outrider.support.observe.ThreadHeartbeat;
import org.bolabaden.outrider.support.observe.TimerCoalescer;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Notices changes of the configuration, however they are made: written in place, renamed over, a link that points
 * elsewhere, the whole directory replaced, a new file that an include matches, a file gone.
 *
 * <p>The watcher compares the files' fingerprints twice a second, and at once when inotify tells of a change. Inotify
 * alone would not do, since it follows a directory and not a path: after a link is swapped or a parent directory is
 * replaced, as git, Syncthing and Kubernetes do, it goes on watching what is no longer configured. A poll of 100 files
 * takes about a millisecond. Plain files on a local disk, of which inotify reports every write, are compared only every
 * two seconds.
 *
 * <p>{@link SettleTime} decides when a change is reported: by default once no further one was seen for 100 ms, or 500
 * ms after the first at the latest. A change may be reported although nothing changed in the end; the
 * listener compares {@link Registry#version}. When the load changes the set of watched paths, a change is reported once
 * more, because the new files may have changed meanwhile.
 */
public final class RegistryWatcher implements Stage {
    private static final Duration MAX_ITERATION = Duration.ofMinutes(2);
    private static final Duration FIRST_POLL = Duration.ofMillis(250);
    private static final Duration IDLE = Duration.ofMillis(500);
    private static final Duration BESIDE_INOTIFY = Duration.ofSeconds(2);
    private static final Duration RETRY = Duration.ofSeconds(10);
    private static final Duration SETTLING = Duration.ofMillis(50);
    private final Supplier<Set<Path>> watched;
    private final Runnable changed;
    private final Supplier<SettleTime> settleTime;
    private final PeriodicWorker worker;
    private final EventSink events;
    private final BooleanSupplier requested;
    private final BooleanSupplier rejected;
    private Deadline retry = Deadline.now();
    private volatile Optional<FileChangeWaiter> hints = Optional.empty();

    // The fingerprints of the last poll, used only by the watcher's thread. The map starts empty, so that the first
    // poll
    // reports a change.
    private Map<Path, FileChangeFingerprint> known = Map.of();
    // The paths that existed at the start. One that has vanished by the first poll also gets time to come back.
    private Set<Path> atStart = Set.of();
    private boolean begun;

    /**
     * How long the watcher waits for a change to finish before reporting it.
     *
     * @param quiet how long no further change must be seen
     * @param max after this time the change is reported even if it continues
     * @param grace how long a file that vanished may take to come back
     */
    public record SettleTime(Duration quiet, Duration max, Duration grace) {
        /** The waiting times for files that are written in one step. */
        public static final SettleTime PLAIN =
                new SettleTime(Duration.ofMillis(100), Duration.ofMillis(500), Duration.ZERO);
        /**
         * The waiting times for files that a transfer delivers one by one or writes in place, where half a file may be
         * valid. Syncthing deletes a file before it renames the new one, with seconds in between on a slow link.
         */
        public static final SettleTime TRANSFERRED =
                new SettleTime(Duration.ofSeconds(1), Duration.ofSeconds(30), Duration.ofSeconds(5));
    }

    /**
     * Prepares a watcher; {@link #start} it.
     *
     * @param watched supplies the paths to watch before each poll, see {@link ConfigurationDirectory#watched}
     * @param requested is asked once before each poll; if true, the poll reports a change even if it sees none
     * @param rejected whether the last load failed; it is then repeated, since its cause may lie outside the files
     * @param changed called on the watcher's thread after a change, never twice at once; it should load the
     *     configuration again
     * @param settleTime supplies the waiting times at each change
     * @param events gets one event when the listener throws, after which watching goes on
     */
    public RegistryWatcher(
            Supplier<Set<Path>> watched,
            BooleanSupplier requested,
            BooleanSupplier rejected,
            Runnable changed,
            Supplier<SettleTime> settleTime,
            EventSink events) {
        this.watched = watched;
        this.requested = requested;
        this.rejected = rejected;
        this.changed = changed;
        this.settleTime = settleTime;
        this.events = events;
        this.worker = new PeriodicWorker(
                "registry-watcher",
                MAX_ITERATION,
                IDLE,
                Duration.ofSeconds(1),
                this::iterate,
                failed -> events.emit(Event.error("registry_reload_failed").reason(describe(failed))));
    }

    /**
     * Starts watching; call it once. The first poll always reports a change, so that none is lost between the first
     * load and the first poll, whichever comes first.
     */
    @Override
    public void start() {
        atStart = present(poll());
        hints = FileChangeWaiter.open();
        worker.start();
    }

    @Override
    public Stream<ThreadHeartbeat> heartbeats() {
        return Stream.of(worker.heartbeat());
    }

    /** Stops watching, and waits up to a second for a listener that is at work. */
    @Override
    public void close() {
        worker.stop(Duration.ZERO);
        hints.ifPresent(FileChangeWaiter::close);
        worker.close();
    }

    private Duration iterate() throws InterruptedException {
        if (!begun) {
            // Skip the first poll, so that the first health checks run sooner.
            begun = true;
            return FIRST_POLL;
        }
        boolean reloadRequested = requested.getAsBoolean();
        if (reloadRequested) {
            events.emit(Event.info("reload_requested").reason("SIGHUP: the configuration files are read again"));
        }
        Map<Path, FileChangeFingerprint> now = poll();
        boolean differs = reloadRequested || differ(known, now) || (retry.hasPassed() && rejected.getAsBoolean());
        known = differs ? settle(now) : now;
        if (differs) {
            hints.ifPresent(inotify -> inotify.follow(known.keySet()));
            changed.run();
            retry = Deadline.after(RETRY);
        }
        if (hints.isEmpty() || differs) {
            return differs ? SETTLING : TimerCoalescer.pause(IDLE);
        }
        // A log in a directory of includes must not cause a poll for each of its lines.
        Deadline earliest = Deadline.after(SETTLING);
        hints.get().await(TimerCoalescer.pause(hints.get().hearsEveryWrite() ? BESIDE_INOTIFY : IDLE));
        return earliest.remaining();
    }

    private Map<Path, FileChangeFingerprint> settle(Map<Path, FileChangeFingerprint> first)
            throws InterruptedException {
        SettleTime wait = settleTime.get();
        Map<Path, FileChangeFingerprint> last = first;
        Set<Path> there = new HashSet<>(known.isEmpty() ? atStart : present(known));
        Deadline latest = Deadline.after(wait.max());
        Deadline grace = Deadline.after(wait.grace());
        Deadline quiet = Deadline.after(wait.quiet());
        while (true) {
            there.addAll(present(last));
            boolean still = quiet.hasPassed() || latest.hasPassed();
            boolean complete = grace.hasPassed() || present(last).containsAll(there);
            if (still && complete) {
                return last;
            }
            Thread.sleep(SETTLING);
            Map<Path, FileChangeFingerprint> next = poll();
            if (differ(last, next)) {
                quiet = Deadline.after(wait.quiet());
            }
            last = next;
        }
    }

    private static Set<Path> present(Map<Path, FileChangeFingerprint> fingerprints) {
        return fingerprints.entrySet().stream()
                .filter(entry -> !entry.getValue().equals(FileChangeFingerprint.MISSING))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    private Map<Path, FileChangeFingerprint> poll() {
        Map<Path, FileChangeFingerprint> fingerprints = new HashMap<>();
        watched.get().forEach(path -> fingerprints.put(path, FileChangeFingerprint.of(path)));
        return fingerprints;
    }

    private static boolean differ(Map<Path, FileChangeFingerprint> before, Map<Path, FileChangeFingerprint> after) {
        return !before.keySet().equals(after.keySet())
                || after.entrySet().stream()
                        .anyMatch(entry -> before.getOrDefault(entry.getKey(), FileChangeFingerprint.MISSING)
                                .differs(entry.getValue()));
    }

    /**
     * Describes a failure by its class and location. Its message is left out, because it may quote a file's content.
     */
    private static String describe(Throwable failed) {
        StackTraceElement[] trace = failed.getStackTrace();
        return failed.getClass().getSimpleName() + (trace.length == 0 ? "" : " at " + trace[0]);
    }

    /**
     * A fingerprint of a file or directory, which shows changes without reading more than needed.
     *
     * @param state the {@link FileAttributesFingerprint} of a file; the identity and names of a directory
     * @param recent a hash of the content of a file that was modified just before, because two writes within one tick of
     *     the filesystem's clock (4 ms on ext4) may leave time and size equal; 0 for an older file
     */
    record FileChangeFingerprint(List<Object> state, int recent) {
        private static final long RECENT_MILLIS = 2_000;
        static final FileChangeFingerprint MISSING = new FileChangeFingerprint(List.of("missing"), 0);

        /** Returns the path's current fingerprint. A path that cannot be read counts as missing. */
        static FileChangeFingerprint of(Path path) {
            try {
                // Several watched files are usually missing. This call reports that without an exception, which would
                // cost
                // more than the call itself.
                BasicFileAttributes attributes =
                        path.getFileSystem().provider().readAttributesIfExists(path, BasicFileAttributes.class);
                if (attributes == null) {
                    return MISSING;
                }
                // Resolve links only if there is no file key (device and inode). The key already shows when a link's
                // target
                // changes, and resolving takes a system call for each component of the path.
                Path real = attributes.fileKey() == null ? path.toRealPath() : path;
                return attributes.isDirectory() ? ofDirectory(real, attributes) : ofFile(real, attributes);
            } catch (IOException gone) {
                return MISSING;
            }
        }

        /** Returns whether the path changed between this fingerprint and the later one. */
        boolean differs(FileChangeFingerprint later) {
            return !state.equals(later.state) || (recent != 0 && later.recent != 0 && recent != later.recent);
        }

        private static FileChangeFingerprint ofDirectory(Path real, BasicFileAttributes attributes) throws IOException {
            return new FileChangeFingerprint(List.of(real, key(attributes), DirectoryListing.of(real)), 0);
        }

        private static FileChangeFingerprint ofFile(Path real, BasicFileAttributes attributes) throws IOException {
            List<Object> state = List.of(real, FileAttributesFingerprint.of(real));
            long age =
                    Instant.now().toEpochMilli() - attributes.lastModifiedTime().toMillis();
            boolean readable = attributes.isRegularFile() && attributes.size() <= SourceFile.MAX_BYTES;
            boolean recent = Math.abs(age) < RECENT_MILLIS && readable && Files.isReadable(real);
            return new FileChangeFingerprint(state, recent ? Arrays.hashCode(Files.readAllBytes(real)) | 1 : 0);
        }

        private static Object key(BasicFileAttributes attributes) {
            return Objects.requireNonNullElse(attributes.fileKey(), "");
        }
    }
}
