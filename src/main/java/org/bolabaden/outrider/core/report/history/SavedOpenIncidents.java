package org.bolabaden.outrider.core.report.history;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.bolabaden.outrider.support.files.StateFile;
import org.bolabaden.outrider.support.json.JsonRecord;

/**
 * The open incidents and down backends of the last sample, saved for the next process.
 *
 * @param down since when each backend is down, by {@code service/host:port}
 */
record SavedOpenIncidents(Instant seen, List<Incident> incidents, Map<String, Instant> down) {
    static final SavedOpenIncidents NOTHING = new SavedOpenIncidents(Instant.EPOCH, List.of(), Map.of());

    private static final StateFile<Stored> FILE = StateFile.of(Stored.class, "open incidents");

    @RegisterForReflection
    private record Stored(int format, Instant seen, List<Incident> incidents, Map<String, Instant> down)
            implements JsonRecord {}

    /** Reads the file. Returns {@link #NOTHING} if it is missing or damaged; damage is reported to the consumer. */
    static SavedOpenIncidents read(Path file, Consumer<String> damaged) {
        if (!Files.exists(file)) {
            return NOTHING;
        }
        try {
            return FILE.read(file, saved -> new SavedOpenIncidents(saved.seen(), saved.incidents(), saved.down()))
                    .orElse(NOTHING);
        } catch (IOException broken) {
            damaged.accept(file + " cannot be read; ongoing incidents are counted from now");
            return NOTHING;
        }
    }

    boolean differsFrom(SavedOpenIncidents other) {
        return !incidents.equals(other.incidents) || !down.equals(other.down);
    }

    void write(Path file) throws IOException {
        FILE.write(file, new Stored(1, seen, incidents, down));
    }
}
