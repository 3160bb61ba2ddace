package org.bolabaden.outrider.support.files;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The bytes of a file, and their fingerprint. */
public final class FileContent {

    // This is twice the size of the largest file that a template may render.
    private static final int MAX_MIB = 32;

    // Up to this size the text is kept, since outputs are compared every few seconds.
    private static final int MAX_KEPT_TEXT = 256 << 10;

    private final byte[] bytes;
    private @Nullable String keptText;
    // The hash is computed when first needed. A race is harmless, since two threads compute the same value.
    private @Nullable String sha256;

    private FileContent(byte[] bytes) {
        this.bytes = bytes;
    }

    public static FileContent of(String text) {
        return new FileContent(text.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Reads a file that must exist. A device, a pipe or a huge file is refused, so that a wrong path cannot fill the
     * memory.
     */
    public static FileContent of(Path file) throws IOException {
        BasicFileAttributes found = Files.readAttributes(file, BasicFileAttributes.class);
        if ((found.isOther() && !Files.isSameFile(file, Path.of("/dev/null"))) || found.size() > MAX_MIB << 20) {
            throw new FileSystemException(file.toString(), null, "not a regular file of at most " + MAX_MIB + " MiB");
        }
        return new FileContent(Files.readAllBytes(file));
    }

    /** Reads a file's present content; empty if there is no such file. */
    public static Optional<FileContent> read(Path file) throws IOException {
        try {
            return Optional.of(of(file));
        } catch (NoSuchFileException missing) {
            return Optional.empty();
        }
    }

    /** Returns true if the file has this content now. An unchanged file is not copied into memory. */
    public boolean isIn(Path file) {
        try {
            BasicFileAttributes found = Files.readAttributes(file, BasicFileAttributes.class);
            if (!found.isRegularFile() || found.size() != bytes.length) {
                return false;
            }
            CopyOnChangeOutputStream now = new CopyOnChangeOutputStream(bytes);
            try (InputStream in = Files.newInputStream(file)) {
                in.transferTo(now);
            }
            return now.areSame();
        } catch (IOException unreadable) {
            return false;
        }
    }

    /** Returns true if both contents have the same bytes, or both are missing. */
    public static boolean areSame(Optional<FileContent> one, Optional<FileContent> other) {
        return Arrays.equals(
                one.map(content -> content.bytes).orElse(null),
                other.map(content -> content.bytes).orElse(null));
    }

    /** Returns true if the file is empty or has only zero bytes, as a power cut can leave it. */
    public boolean isWiped() {
        return IntStream.range(0, bytes.length).allMatch(index -> bytes[index] == 0);
    }

    public byte[] bytes() {
        return bytes.clone();
    }

    /** Returns the content's SHA-256 in hexadecimal digits. */
    public String fingerprint() {
        String known = sha256;
        if (known == null) {
            known = HexFormat.of().formatHex(Sha256.digest().digest(bytes));
            sha256 = known;
        }
        return known;
    }

    /**
     * Returns the content as UTF-8, in which Outrider writes. Other bytes become U+FFFD, so text that is to be copied
     * from a user's file needs {@link UnicodeText}.
     */
    public String text() {
        String text = Objects.requireNonNullElseGet(keptText, () -> new String(bytes, StandardCharsets.UTF_8));
        keptText = bytes.length <= MAX_KEPT_TEXT ? text : null;
        return text;
    }
}
