package org.bolabaden.outrider.features.outputs.render.store;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.bolabaden.outrider.features.outputs.render.text.ErrorText;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.events.Fault;
import org.bolabaden.outrider.support.events.Faults;
import org.bolabaden.outrider.support.files.AtomicFile;
import org.bolabaden.outrider.support.files.DurableDirectory;
import org.bolabaden.outrider.support.files.FailureReportingStateWriter;
import org.bolabaden.outrider.support.files.FileContent;

/**
 * Keeps the outputs' state in {@code state_dir/outputs}. Each output has a directory with {@code record.json}, its
 * history as plain files ({@code 0007-2026-11-22T21-00-00Z.cfg}) and the last refused text ({@code rejected.cfg}).
 *
 * <p>A failing disk is reported once and loses only this state: the process then uses the record in its memory.
 */
public final class OutputStateStore {
    private final Path directory;
    private final Faults faults;
    private final Runnable again;
    private final InstantSource clock;
    private final Map<Path, OutputState> unsaved = new HashMap<>();
    private final List<Fault> ofRound = new ArrayList<>();

    /**
     * Creates the store without touching the disk.
     *
     * @param directory is created when it is first needed
     * @param again asks for another round, while something could not be saved
     */
    public OutputStateStore(Path directory, EventSink events, InstantSource clock, Runnable again) {
        this.again = again;
        this.directory = directory;
        this.faults = new Faults(events);
        this.clock = clock;
    }

    /** Returns the state directory, in which this store has its own. */
    public Path stateDirectory() {
        return directory.toAbsolutePath().resolveSibling("");
    }

    /** The kept contents of an output, the newest first. */
    public List<Path> history(Path output) {
        return state(output).history().reversed().stream()
                .map(entry -> home(output).resolve(entry.file()))
                .toList();
    }

    /** Returns the texts in an output's history, the newest first, as far as they can be read. */
    public List<String> texts(Path output) {
        List<String> texts = new ArrayList<>();
        for (Path file : history(output)) {
            try {
                FileContent.read(file).map(FileContent::text).ifPresent(texts::add);
            } catch (IOException unreadable) {
                refuse(OutputStateStore::damaged, file, unreadable);
            }
        }
        return texts;
    }

    /**
     * Returns what Outrider remembers about an output: what it last wrote, what the proxy has loaded, and earlier
     * versions.
     */
    public OutputState state(Path output) {
        OutputState mine = unsaved.get(output);
        if (mine != null) {
            return mine;
        }
        Path home = home(output);
        try {
            return OutputStateCodec.read(home.resolve("record.json"));
        } catch (NoSuchFileException first) {
            return OutputState.NONE.history(OutputStateCodec.historyWithout(home));
        } catch (IOException unreadable) {
            refuse(OutputStateStore::damaged, home.resolve("record.json"), unreadable);
            return OutputState.NONE.history(OutputStateCodec.historyWithout(home));
        }
    }

    /**
     * Returns true if this user may not read the saved state of an output, so that it is not known what Outrider
     * wrote there.
     */
    public boolean isClosed(Path output) {
        Path file = home(output).resolve("record.json");
        return !Files.isReadable(file) && !Files.notExists(file);
    }

    /**
     * Saves what Outrider remembers about an output, so that it can tell its own content from a user's edit after
     * a restart. If the write fails, the record is kept in memory.
     */
    public void save(Path output, OutputState state) {
        Path home = home(output);
        try {
            makeHome(home);
            OutputStateCodec.write(home.resolve("record.json"), output, state);
            unsaved.remove(output);
        } catch (IOException full) {
            unsaved.put(output, state);
            refuse(this::unwritten, home, full);
            forget(home.resolve("record.json"));
        }
    }

    /**
     * Deletes a record.json that could not be updated. With the outdated record, the next process would take Outrider's
     * own file for a user's edit. Without a record, it adopts the file.
     */
    private void forget(Path outdated) {
        try {
            Files.deleteIfExists(outdated);
        } catch (IOException readOnly) {
            refuse(this::unwritten, outdated, readOnly);
        }
    }

    /** Adds a text that Outrider wrote to the output's history. The caller must save the returned record. */
    public OutputState keep(OutputState state, OutputText ours) {
        FileContent content = FileContent.of(ours.text());
        return keep(
                ours.output(),
                state,
                content,
                OutputHistory.ours(
                        state.history(),
                        ours.fingerprint(),
                        ours.structure(),
                        clock.instant(),
                        extension(ours.output())));
    }

    /** Adds a content that Outrider did not write to the output's history. The caller must save the returned record. */
    public OutputState keep(OutputState state, Path output, FileContent foreign) {
        OutputHistory next =
                OutputHistory.foreign(state.history(), foreign.fingerprint(), clock.instant(), extension(output));
        return keep(output, state, foreign, next);
    }

    private OutputState keep(Path output, OutputState state, FileContent content, OutputHistory next) {
        if (!next.fresh()) {
            return state;
        }
        Path home = home(output);
        try {
            makeHome(home);
            AtomicFile.clear(home);
            AtomicFile.replace(home.resolve(next.added().file()), content.bytes());
            for (OutputHistoryEntry entry : state.history()) {
                if (next.entries().stream().noneMatch(kept -> kept.file().equals(entry.file()))) {
                    Files.deleteIfExists(home.resolve(entry.file()));
                }
            }
            return state.history(next.entries());
        } catch (IOException full) {
            refuse(this::unwritten, home, full);
            return state;
        }
    }

    /** Returns the path of a content's copy in the history; empty if none could be kept. */
    public Optional<Path> copy(Path output, OutputState state, FileContent content) {
        return OutputHistory.newest(
                        state.history(), entry -> entry.fingerprint().equals(content.fingerprint()))
                .map(entry -> home(output).resolve(entry.file()));
    }

    /** Returns the newest matching entry of the history whose file is still readable and unchanged. */
    public Optional<Kept> newest(Path output, OutputState state, Predicate<OutputHistoryEntry> which) {
        for (OutputHistoryEntry entry : state.history().reversed()) {
            if (which.test(entry)) {
                try {
                    Optional<FileContent> content =
                            FileContent.read(home(output).resolve(entry.file()));
                    if (content.isPresent() && content.get().fingerprint().equals(entry.fingerprint())) {
                        return Optional.of(new Kept(entry, content.get()));
                    }
                } catch (IOException unreadable) {
                    refuse(OutputStateStore::damaged, home(output).resolve(entry.file()), unreadable);
                }
            }
        }
        return Optional.empty();
    }

    /** An entry of the history with its content. */
    public record Kept(OutputHistoryEntry entry, FileContent content) {}

    /**
     * Saves a refused text for the operator to look at, in place of the previous one. Returns its path; empty if it
     * could not be saved.
     */
    public Optional<Path> reject(OutputText refusedText) {
        Path file = rejected(refusedText.output());
        try {
            makeHome(home(refusedText.output()));
            AtomicFile.replace(file, FileContent.of(refusedText.text()).bytes());
            return Optional.of(file);
        } catch (IOException full) {
            refuse(this::unwritten, file, full);
            return Optional.empty();
        }
    }

    /** Deletes the saved refused text of an output that is accepted again. */
    public void accept(Path output) {
        try {
            Files.deleteIfExists(rejected(output));
        } catch (IOException readOnly) {
            refuse(this::unwritten, rejected(output), readOnly);
        }
    }

    /**
     * Runs an update of the outputs under a file lock, so that no other Outrider process writes them meanwhile.
     * Waits for a process that holds the lock.
     */
    public <T> T withLock(Supplier<T> round) {
        ofRound.clear();
        Optional<FileChannel> lock = lock();
        try {
            // Retry saving the state of outputs that could not be written to disk earlier.
            Map.copyOf(unsaved).forEach(this::save);
            return round.get();
        } finally {
            lock.ifPresent(this::unlock);
            faults.set(ofRound);
        }
    }

    /**
     * Takes the file lock that keeps two Outrider processes from updating the outputs at once; empty if locking
     * is not possible. Simultaneous updates may then fail, and are tried again.
     */
    private Optional<FileChannel> lock() {
        try {
            DurableDirectory.makePrivate(directory);
            FileChannel channel =
                    FileChannel.open(directory.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            try {
                channel.lock();
                return Optional.of(channel);
            } catch (IOException | OverlappingFileLockException unsupported) {
                channel.close();
                return Optional.empty();
            }
        } catch (IOException full) {
            refuse(this::unwritten, directory, full);
            return Optional.empty();
        }
    }

    private void unlock(FileChannel lock) {
        try {
            lock.close();
        } catch (IOException broken) {
            refuse(this::unwritten, directory, broken);
        }
    }

    private void makeHome(Path home) throws IOException {
        DurableDirectory.makePrivate(directory);
        DurableDirectory.makePrivate(home);
    }

    private Path home(Path output) {
        Path whole = output.toAbsolutePath();
        String hash = FileContent.of(whole.toString()).fingerprint().substring(0, 8);
        return directory.resolve(whole.getFileName() + "-" + hash);
    }

    private Path rejected(Path output) {
        return home(output).resolve("rejected" + extension(output));
    }

    private static String extension(Path output) {
        String name = String.valueOf(output.getFileName());
        int dot = name.lastIndexOf('.');
        return dot < 1 ? "" : name.substring(dot);
    }

    private Fault unwritten(String why) {
        return FailureReportingStateWriter.unwritten(why).retriedBy(again);
    }

    private static Fault damaged(String why) {
        return Fault.of(Event.warn("state_unreadable").reason(why));
    }

    private void refuse(Function<String, Fault> kind, Path file, IOException why) {
        ofRound.add(
                kind.apply(
                        file + ": " + ErrorText.reason(why)
                                + "; the proxies' files are still written, but no history is kept and manual edits are not noticed after a restart; check state_dir"));
        faults.set(ofRound);
    }
}
