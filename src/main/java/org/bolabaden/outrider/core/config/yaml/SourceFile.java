package org.bolabaden.outrider.core.config.yaml;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import org.bolabaden.outrider.support.files.UnicodeText;

/** The bytes of one file, read once. */
public final class SourceFile {
    /** The size limit of a file, enough for about 30,000 backends. A larger file is assumed to be an accident. */
    public static final int MAX_BYTES = 4 * 1024 * 1024;

    private final Path path;
    private final byte[] bytes;

    /**
     * Wraps bytes that were read.
     *
     * @param path as the user gave it
     * @param bytes all of them, not copied
     */
    SourceFile(Path path, byte[] bytes) {
        this.path = path;
        this.bytes = bytes;
    }

    public Path path() {
        return path;
    }

    public byte[] bytes() {
        return bytes;
    }

    /** Creates a configuration file's content from bytes that the caller has already read. */
    public static SourceFile of(Path name, byte[] bytes) {
        return new SourceFile(name, bytes);
    }

    /** Reads a regular file. Pipes and devices are refused, because reading them could block forever. */
    public static Optional<SourceFile> read(Path path, ErrorCollector errors) {
        SourcePosition start = SourcePosition.startOf(path);
        try {
            if (Files.exists(path) && !Files.isRegularFile(path)) {
                errors.add(start, "not a regular file, expected a YAML file");
                return Optional.empty();
            }
            try (InputStream in = Files.newInputStream(path)) {
                byte[] bytes = in.readNBytes(MAX_BYTES + 1);
                if (bytes.length > MAX_BYTES) {
                    errors.add(start, "the file is too large, expected at most " + MAX_BYTES / 1024 / 1024 + " MiB");
                    return Optional.empty();
                }
                return Optional.of(new SourceFile(path, bytes));
            }
        } catch (NoSuchFileException missing) {
            errors.add(start, "no such file, expected a readable YAML file");
        } catch (AccessDeniedException denied) {
            errors.add(start, "permission denied, expected a file that this user may read");
        } catch (IOException failed) {
            errors.add(start, "cannot be read: " + failed.getMessage());
        }
        return Optional.empty();
    }

    /**
     * Returns the text without a byte order mark. An invalid byte or a control character is reported with its position.
     */
    public Optional<String> text(ErrorCollector errors) {
        String text;
        try {
            text = UnicodeText.of(bytes);
        } catch (UnicodeText.NotTextException other) {
            errors.add(new SourcePosition(path, other.line(), other.column()), other.problem());
            return Optional.empty();
        }
        int forbidden = indexOfForbidden(text);
        if (forbidden >= 0) {
            String name = "U+%04X".formatted((int) text.charAt(forbidden));
            errors.add(placeAfter(text.substring(0, forbidden)), "control character " + name + ", expected text");
            return Optional.empty();
        }
        return Optional.of(text);
    }

    private static int indexOfForbidden(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (Character.isISOControl(c) && c != '\n' && c != '\r' && c != '\t') {
                return i;
            }
        }
        return -1;
    }

    private SourcePosition placeAfter(String before) {
        int lines = (int) before.chars().filter(c -> c == '\n').count();
        return new SourcePosition(path, lines + 1, before.length() - before.lastIndexOf('\n'));
    }
}
