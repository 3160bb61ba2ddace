package org.bolabaden.outrider.features.outputs.render.store;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.files.FileContent;
import org.bolabaden.outrider.support.files.StateFile;
import org.bolabaden.outrider.support.json.JsonRecord;

/** Writes and reads an {@link OutputState} as JSON. */
public final class OutputStateCodec {
    private static final StateFile<Stored> FILE =
            StateFile.of(Stored.class, "the saved state of a rendered file").indented();

    @RegisterForReflection
    private record Stored(
            String path,
            Optional<String> written,
            Optional<String> writing,
            Optional<String> structure,
            Optional<String> live,
            Instant at,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Copy> history)
            implements JsonRecord {
        OutputState toState() {
            return new OutputState(
                    written,
                    writing,
                    structure,
                    live,
                    at,
                    history.stream().map(Copy::toEntry).toList());
        }
    }

    @RegisterForReflection
    private record Copy(String file, String sha256, Optional<String> structure, Instant at) {
        static Copy of(OutputHistoryEntry entry) {
            return new Copy(entry.file(), entry.fingerprint(), entry.structure(), entry.at());
        }

        OutputHistoryEntry toEntry() {
            return new OutputHistoryEntry(file, sha256, structure, at);
        }
    }

    private OutputStateCodec() {}

    /**
     * Reads an output's record.
     *
     * @throws IOException when the file is missing or holds no record
     */
    public static OutputState read(Path file) throws IOException {
        return FILE.read(file, Stored::toState).orElseThrow(() -> new NoSuchFileException(file.toString()));
    }

    /** Rebuilds the history of a lost record from the files in its directory. Their authors are no longer known. */
    static List<OutputHistoryEntry> historyWithout(Path home) {
        List<OutputHistoryEntry> entries = new ArrayList<>();
        try (Stream<Path> files = Files.list(home)) {
            for (Path file : files.sorted().toList()) {
                String name = file.getFileName().toString();
                OutputHistoryEntry entry = new OutputHistoryEntry(name, "", Optional.empty(), Instant.EPOCH);
                if (entry.number() > 0) {
                    String fingerprint =
                            FileContent.read(file).map(FileContent::fingerprint).orElse("");
                    entries.add(new OutputHistoryEntry(name, fingerprint, Optional.empty(), Instant.EPOCH));
                }
            }
        } catch (IOException none) {
            return List.of();
        }
        return List.copyOf(entries);
    }

    static void write(Path file, Path output, OutputState state) throws IOException {
        FILE.write(
                file,
                new Stored(
                        output.toString(),
                        state.written(),
                        state.writing(),
                        state.structure(),
                        state.live(),
                        state.at(),
                        state.history().stream().map(Copy::of).toList()));
    }
}
