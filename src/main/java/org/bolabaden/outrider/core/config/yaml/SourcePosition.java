package org.bolabaden.outrider.core.config.yaml;

import java.nio.file.Path;

/**
 * A position in a configuration file.
 *
 * @param file as the user gave it, or the name of an environment variable
 * @param line counted from 1
 * @param column counted from 1
 */
public record SourcePosition(Path file, int line, int column) {
    /** Returns the position of a file's first character, for errors that concern the whole file. */
    public static SourcePosition startOf(Path file) {
        return new SourcePosition(file, 1, 1);
    }

    @Override
    public String toString() {
        return file + ":" + line + ":" + column;
    }
}
