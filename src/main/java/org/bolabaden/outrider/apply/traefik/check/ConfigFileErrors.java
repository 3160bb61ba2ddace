package org.bolabaden.outrider.apply.traefik.check;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.bolabaden.outrider.support.observe.PrintableText;

/** Collects the errors of one file as lines for the user. */
final class ConfigFileErrors {
    // Limits the report of a file that is wrong throughout.
    private static final int MAX = 50;
    private static final int LONGEST = 600;

    private final Path file;
    private final List<String> lines = new ArrayList<>();

    ConfigFileErrors(Path file) {
        this.file = file;
    }

    void add(int line, String what) {
        if (lines.size() < MAX) {
            lines.add(file + ":" + line + ": " + PrintableText.line(what, LONGEST));
        }
    }

    List<String> lines() {
        return List.copyOf(lines);
    }
}
