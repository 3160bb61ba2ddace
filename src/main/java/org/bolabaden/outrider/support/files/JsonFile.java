package org.bolabaden.outrider.support.files;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.bolabaden.outrider.support.observe.PrintableText;

/** Reads a JSON file that this program saved, and that may have been damaged or edited since. */
public final class JsonFile {
    private static final int LONGEST_MESSAGE = 300;
    private static final Pattern REPEATED = Pattern.compile("(token|value|field name) (?:'[^']*'|\"[^\"]*\")");

    private JsonFile() {}

    /**
     * Reads the JSON file; an empty file gives a missing node.
     *
     * @throws java.nio.file.NoSuchFileException if it does not exist
     * @throws IOException if it cannot be read, or is not JSON; the message is one line that names the file and the
     *     place
     */
    public static JsonNode read(Path file) throws IOException {
        try {
            return new ObjectMapper().readTree(Files.readAllBytes(file));
        } catch (JsonProcessingException broken) {
            // Jackson's own message is not used whole: it has a second line, and may quote the file's content.
            JsonLocation place = broken.getLocation();
            String at = place == null ? "" : ":" + place.getLineNr() + ":" + place.getColumnNr();
            throw new IOException(
                    file + at + ": no JSON: "
                            + PrintableText.line(
                                    REPEATED.matcher(broken.getOriginalMessage())
                                            .replaceAll("$1"),
                                    LONGEST_MESSAGE),
                    broken);
        }
    }
}
