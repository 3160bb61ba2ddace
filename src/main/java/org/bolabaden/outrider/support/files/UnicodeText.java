package org.bolabaden.outrider.support.files;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import org.snakeyaml.engine.v2.api.YamlUnicodeReader;

/** Turns the bytes of a user's file into text: UTF-8, or the encoding that a byte order mark names. */
public final class UnicodeText {
    private UnicodeText() {}

    /** The bytes are no text. The message has the line and the cause, and quotes nothing. */
    public static final class NotTextException extends IOException {
        private static final long serialVersionUID = 1L;

        private final int line;
        private final int column;
        private final String problem;

        private NotTextException(String text, int at, String problem) {
            int line = 1 + (int) text.chars().limit(at).filter(c -> c == '\n').count();
            super("line " + line + " is " + problem);
            this.line = line;
            this.column = at - text.lastIndexOf('\n', at);
            this.problem = problem;
        }

        public int line() {
            return line;
        }

        public int column() {
            return column;
        }

        /** Returns the cause and the fix, without the place. */
        public String problem() {
            return problem;
        }
    }

    /** Returns the text without its byte order mark. */
    public static String of(byte[] bytes) throws NotTextException {
        YamlUnicodeReader reader = new YamlUnicodeReader(new ByteArrayInputStream(bytes));
        String text;
        try {
            text = reader.readAllAsString();
        } catch (IOException malformed) {
            String damaged = new String(bytes, reader.getEncoding());
            throw new NotTextException(
                    damaged,
                    Math.max(0, damaged.indexOf('\uFFFD')),
                    "not UTF-8 text, expected a file in UTF-8: save it in that encoding, not in a code page such as"
                            + " Latin-1 or Windows-1252");
        }
        if (text.indexOf(0) >= 0) {
            throw new NotTextException(
                    text,
                    text.indexOf(0),
                    "not UTF-8 text, expected no control character U+0000: save the file in UTF-8, not in UTF-16");
        }
        return text;
    }

    /** Returns the text of a file's bytes. The message of a failure begins with the file. */
    public static String of(Path file, byte[] bytes) throws IOException {
        try {
            return of(bytes);
        } catch (NotTextException other) {
            throw new IOException(file + ": " + other.getMessage(), other);
        }
    }
}
