package org.bolabaden.outrider.support.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.UnaryOperator;

/**
 * A table of a page that a test writes.
 *
 * @param page where it stands
 * @param begin the line before it
 * @param end the line after it
 */
public record TableInPage(Path page, String begin, String end) {
    /** Where measured tables stand. */
    public static final Path RESULTS = Path.of("bench", "RESULTS.md");

    public boolean exists() throws IOException {
        return Files.readString(page).contains(begin);
    }

    /** The table as it is. */
    public String read() throws IOException {
        String text = Files.readString(page);
        int from = from(text);
        return text.substring(from, text.indexOf(end, from));
    }

    /** Writes it anew, made of the present one, if {@code outrider.update-docs} is set. */
    public void update(UnaryOperator<String> table) throws IOException {
        if (Boolean.getBoolean("outrider.update-docs")) {
            String text = Files.readString(page);
            int from = from(text);
            Files.writeString(
                    page, text.substring(0, from) + table.apply(read()) + text.substring(text.indexOf(end, from)));
        }
    }

    /** Like {@link #update}, but a page that lacks the table gets it at its end, under that heading. */
    public void updateOrAdd(String heading, String table) throws IOException {
        if (Boolean.getBoolean("outrider.update-docs") && !exists()) {
            Files.writeString(page, "\n## " + heading + "\n\n" + begin + end, StandardOpenOption.APPEND);
        }
        update(_ -> table);
    }

    private int from(String text) {
        int at = text.indexOf(begin);
        if (at < 0) {
            throw new IllegalStateException(page + " has no line " + begin);
        }
        return at + begin.length();
    }
}
