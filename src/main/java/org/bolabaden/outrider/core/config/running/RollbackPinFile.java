package org.bolabaden.outrider.core.config.running;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.bolabaden.outrider.support.files.StateFile;
import org.bolabaden.outrider.support.json.JsonRecord;

/**
 * The content of {@code pinned.json}, which records an operator's rollback to an older generation.
 *
 * @param generation the number of that generation
 * @param overrides the version of the files that the generation replaces
 */
@RegisterForReflection
record RollbackPinFile(
        @JsonSetter(nulls = Nulls.FAIL) int generation,
        @JsonSetter(nulls = Nulls.FAIL) String overrides) implements JsonRecord {
    private static final StateFile<RollbackPinFile> FILE = StateFile.of(RollbackPinFile.class, "a pin");

    /**
     * Reads the file, and returns empty if it does not exist.
     *
     * @throws IOException when it cannot be read, or lacks a field
     */
    static Optional<RollbackPinFile> read(Path file) throws IOException {
        return FILE.read(file, pin -> pin);
    }

    void write(Path file) throws IOException {
        FILE.write(file, this);
    }
}
