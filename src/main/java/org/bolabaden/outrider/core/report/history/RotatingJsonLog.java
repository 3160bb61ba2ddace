package org.bolabaden.outrider.core.report.history;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.files.AtomicFile;
import org.bolabaden.outrider.support.json.JsonTrees;

/**
 * Stores lines of JSON in two files of a fixed size. When the newer file is full, it replaces the older one. A damaged
 * line loses only that line.
 */
final class RotatingJsonLog {

    private final Path file;
    private final Path older;
    private final long max;

    /**
     * Creates the journal without touching the disk. Each file grows to {@code max} bytes, plus one batch of lines.
     */
    RotatingJsonLog(Path file, long max) {
        this.file = file;
        this.older = file.resolveSibling(file.getFileName() + ".1");
        this.max = max;
    }

    synchronized void append(List<String> lines) throws IOException {
        if (lines.isEmpty()) {
            return;
        }
        if (Files.exists(file) && Files.size(file) >= max) {
            Files.move(file, older, StandardCopyOption.REPLACE_EXISTING);
        }
        if (!Files.exists(file)) {
            AtomicFile.replace(file, new byte[0]);
        }
        // The newline is written first, so that a line which a power cut left half written does not spoil the next one.
        Files.write(
                file, ("\n" + String.join("\n", lines)).getBytes(StandardCharsets.UTF_8), StandardOpenOption.APPEND);
    }

    /**
     * Returns the lines that contain the text, the newest first. The older file is read only when the stream reaches
     * it.
     */
    Stream<JsonNode> newestFirst(String text) {
        return Stream.of(file, older)
                .flatMap(one -> lines(one, text).reversed().stream())
                .flatMap(line -> parse(line).stream());
    }

    private synchronized List<String> lines(Path one, String text) {
        try (InputStream in = Files.newInputStream(one)) {
            in.skipNBytes(Math.max(0, Files.size(one) - 2 * max));
            return new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8))
                    .lines()
                    .filter(line -> line.contains(text))
                    .toList();
        } catch (IOException | UncheckedIOException none) {
            return List.of();
        }
    }

    static Optional<JsonNode> parse(String line) {
        try {
            return Optional.of(JsonTrees.parse(line)).filter(JsonNode::isObject);
        } catch (IOException damaged) {
            return Optional.empty();
        }
    }
}
