package org.bolabaden.outrider.support.secret;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A file of variables, {@code NAME=value} on each line, as shells, systemd and Compose read it: with {@code export} in
 * front, quotes around the value, and a comment after a space. If a name occurs twice, the last value wins. A line that
 * these programs would read differently is refused, with a message that names the line but never its content.
 */
public final class EnvironmentFile {
    private static final Pattern ASSIGNMENT =
            Pattern.compile("\\s*(?:export\\s+)?([A-Za-z_][A-Za-z0-9_]*)\\s*=\\s*(.*)");
    private static final Pattern QUOTED = Pattern.compile("(['\"])(.*?)\\1\\s*(?:(?<=\\s)#.*)?");
    private static final Pattern COMMENT = Pattern.compile("(?:^|\\s)#.*");

    // Matches a line with a single word, which is probably the second half of a value that was broken when it was
    // pasted.
    private static final Pattern CONTINUED = Pattern.compile("\\s*[A-Za-z0-9_.+/-]+\\s*");
    private static final Pattern IGNORED = Pattern.compile("\\s*(?:[#;].*)?");

    private final Path file;
    private final List<String> lines;

    private EnvironmentFile(Path file, List<String> lines) {
        this.file = file;
        this.lines = lines;
    }

    /**
     * A variable's value and its position.
     *
     * @param place the file and the line
     * @param text the value, which is never shown
     */
    public record Value(String place, String text) {
        @Override
        public String toString() {
            return "the value at " + place;
        }
    }

    /**
     * Reads the file. A missing file has no variables.
     *
     * @throws IOException as {@link SecretFile#read}
     */
    public static EnvironmentFile read(Path file, int maxBytes) throws IOException {
        return new EnvironmentFile(
                file,
                Files.notExists(file)
                        ? List.of()
                        : SecretFile.read(file, maxBytes).lines().toList());
    }

    /**
     * Returns a variable's value, or empty if it is unset or set to nothing.
     *
     * @throws IOException when its line is ambiguous or cannot be parsed
     */
    public Optional<Value> value(String name) throws IOException {
        for (int at = lines.size() - 1; at >= 0; at--) {
            Matcher assignment = ASSIGNMENT.matcher(lines.get(at));
            if (assignment.matches() && assignment.group(1).equals(name)) {
                String text = text(assignment.group(2).strip(), at);
                if (at + 1 < lines.size()
                        && CONTINUED.matcher(lines.get(at + 1)).matches()) {
                    throw new IOException(
                            place(at) + ": the value seems to continue on the next line, expected a single line");
                }
                return text.isEmpty() ? Optional.empty() : Optional.of(new Value(place(at), text));
            }
        }
        Pattern begun = Pattern.compile("\\s*(?:export\\s+)?" + Pattern.quote(name) + "\\b.*");
        for (int at = 0; at < lines.size(); at++) {
            if (begun.matcher(lines.get(at)).matches()) {
                throw new IOException(place(at) + ": no '=' after " + name + ", expected " + name + "=VALUE");
            }
        }
        return Optional.empty();
    }

    /** Returns one line for each error in the file, whether or not its variable is used. */
    List<String> errors() {
        List<String> errors = new ArrayList<>();
        for (int at = 0; at < lines.size(); at++) {
            Matcher assignment = ASSIGNMENT.matcher(lines.get(at));
            try {
                if (assignment.matches()) {
                    text(assignment.group(2).strip(), at);
                } else if (!IGNORED.matcher(lines.get(at)).matches()) {
                    errors.add(place(at)
                            + ": the line is ignored, expected NAME=VALUE; a value cannot span several lines");
                }
            } catch (IOException unclear) {
                errors.add(String.valueOf(unclear.getMessage()));
            }
        }
        return errors;
    }

    private String text(String written, int at) throws IOException {
        if (written.startsWith("'") || written.startsWith("\"")) {
            Matcher quoted = QUOTED.matcher(written);
            if (!quoted.matches()) {
                throw new IOException(
                        place(at) + ": the value does not end with a matching quote, expected one" + " at each end");
            }
            return quoted.group(2).strip();
        }
        String plain = COMMENT.matcher(written).replaceFirst("").strip();
        if (plain.indexOf('#') >= 0) {
            throw new IOException(
                    place(at) + ": there is a '#' inside of the value; expected a space before it if a comment"
                            + " begins there, or quotes around the value if it is part of it");
        }
        return plain;
    }

    private String place(int at) {
        return file + ": line " + (at + 1);
    }
}
