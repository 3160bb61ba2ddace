package org.bolabaden.outrider.features.outputs.traefik.check;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.bolabaden.outrider.support.observe.PrintableText;

/** Collects the errors of one file as lines for the user. */
final class ConfigFileErrors {
    // Limits the report of a file that is wrong throughout.
    private static final int MAX_ERRORS = 50;
    private static final int MAX_LENGTH = 600;

    private final Path file;
    private final List<String> lines = new ArrayList<>();

    ConfigFileErrors(Path file) {
        this.file = file;
    }

    void add(int line, String what) {
        if (lines.size() < MAX_ERRORS) {
            lines.add(file + ":" + line + ": " + PrintableText.line(what, MAX_LENGTH));
        }
    }

    List<String> lines() {
        return List.copyOf(lines);
    }
}
