package org.bolabaden.outrider.support.files;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.bolabaden.outrider.support.json.JsonRecord;
import org.bolabaden.outrider.support.json.JsonRecordCodec;
import org.bolabaden.outrider.support.json.JsonTrees;
import org.bolabaden.outrider.support.observe.PrintableText;

/**
 * One kind of JSON file in the state directory. It is written whole or not at all, and only its owner may read it. It
 * may have been damaged or edited when it is read again.
 *
 * @param <T> the record that is the file's content
 */
public final class StateFile<T extends JsonRecord> {
    private static final int MAX_MESSAGE = 300;
    private static final Pattern REPEATED = Pattern.compile("(token|value|field name) (?:'[^']*'|\"[^\"]*\")");

    private final Class<T> type;
    private final String holds;
    private final boolean indented;

    private StateFile(Class<T> type, String holds, boolean indented) {
        this.type = type;
        this.holds = holds;
        this.indented = indented;
    }

    /**
     * Returns a kind of file that is written on one line.
     *
     * @param holds the end of the message "the file does not hold ..."
     */
    public static <T extends JsonRecord> StateFile<T> of(Class<T> type, String holds) {
        return new StateFile<>(type, holds, false);
    }

    /** Returns this kind of file with a line for each key, for files that an operator may look at. */
    public StateFile<T> indented() {
        return new StateFile<>(type, holds, true);
    }

    /**
     * Reads the file. An empty file counts as an object without keys.
     *
     * @param meaning converts the record, and refuses it with an {@link IllegalArgumentException} or a
     *     {@link DateTimeException}
     * @return empty if the file does not exist
     * @throws IOException if the file cannot be read or is damaged; the message is one line that names the file
     */
    public <V> Optional<V> read(Path file, Function<T, V> meaning) throws IOException {
        try {
            return Optional.of(meaning.apply(JsonRecordCodec.read(parse(file), type)));
        } catch (NoSuchFileException none) {
            return Optional.empty();
        } catch (IllegalArgumentException | DateTimeException invalid) {
            throw new IOException(
                    file + " does not hold " + holds + ": "
                            + PrintableText.line(String.valueOf(invalid.getMessage()), MAX_MESSAGE),
                    invalid);
        }
    }

    /** Works like {@link #read}, but also returns empty if the file cannot be read or is damaged. */
    public <V> Optional<V> readIfIntact(Path file, Function<T, V> meaning) {
        try {
            return read(file, meaning);
        } catch (IOException damaged) {
            return Optional.empty();
        }
    }

    /**
     * Writes the file, and creates its directory if that is missing. The file is on the disk when this method returns.
     *
     * @throws IOException if writing fails; the old file then stays
     */
    public void write(Path file, T content) throws IOException {
        AtomicFile.keep(file, JsonRecordCodec.bytes(content, indented));
    }

    private static JsonNode parse(Path file) throws IOException {
        try {
            return JsonTrees.parse(Files.readAllBytes(file));
        } catch (JsonProcessingException broken) {
            // Jackson's own message is not used whole: it has a second line, and may quote the file's content.
            JsonLocation place = broken.getLocation();
            String at = place == null ? "" : ":" + place.getLineNr() + ":" + place.getColumnNr();
            throw new IOException(
                    file + at + ": invalid JSON: "
                            + PrintableText.line(
                                    REPEATED.matcher(broken.getOriginalMessage())
                                            .replaceAll("$1"),
                                    MAX_MESSAGE),
                    broken);
        }
    }
}
