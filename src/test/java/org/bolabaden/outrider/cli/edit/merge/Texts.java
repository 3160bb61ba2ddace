package org.bolabaden.outrider.cli.edit.merge;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads the cells of the tests' tables. A semicolon ends a line, and an empty cell is a missing file. */
final class Texts {
    private Texts() {}

    static String text(String cell) {
        return cell.isEmpty() ? "" : cell.replace(';', '\n') + "\n";
    }

    static Map<String, String> files(String file, @Nullable String cell) {
        return cell == null ? Map.of() : Map.of(file, text(cell));
    }
}
