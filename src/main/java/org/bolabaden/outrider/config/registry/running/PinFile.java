package org.bolabaden.outrider.config.registry.running;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import org.bolabaden.outrider.support.files.AtomicFile;
import org.bolabaden.outrider.support.files.JsonFile;

/**
 * The content of {@code pinned.json}, which records an operator's rollback to an older generation.
 *
 * @param generation the number of that generation
 * @param overrides the version of the files that the generation replaces
 */
record PinFile(int generation, String overrides) {
    /**
     * Reads the file, and returns empty if it does not exist.
     *
     * @throws IOException when it cannot be read, or lacks a field
     */
    static Optional<PinFile> read(Path file) throws IOException {
        JsonNode root;
        try {
            root = JsonFile.read(file);
        } catch (NoSuchFileException none) {
            return Optional.empty();
        }
        if (!root.path("generation").isInt() || !root.path("overrides").isTextual()) {
            throw new IOException("no pin: expected generation and overrides");
        }
        return Optional.of(new PinFile(
                root.path("generation").asInt(), root.path("overrides").asText()));
    }

    void write(Path file) throws IOException {
        ObjectMapper mapper = new ObjectMapper();
        AtomicFile.replace(
                file,
                mapper.writeValueAsBytes(
                        mapper.createObjectNode().put("generation", generation).put("overrides", overrides)));
    }
}
