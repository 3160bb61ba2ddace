package org.bolabaden.outrider.render;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import org.bolabaden.outrider.files.Sha256;
import org.jspecify.annotations.Nullable;

/** What is in a file, byte for byte, and its fingerprint. */
final class FileContent {
    private static final int REPLACEMENT = 0xfffd;

    private final byte[] bytes;
    // Made when it is asked for; two threads would make the same.
    private @Nullable String sha256;

    private FileContent(byte[] bytes) {
        this.bytes = bytes;
    }

    static FileContent of(String text) {
        return new FileContent(text.getBytes(StandardCharsets.UTF_8));
    }

    /** The file's content now; empty: there is no such file. */
    static Optional<FileContent> read(Path file) throws IOException {
        try {
            return Optional.of(new FileContent(Files.readAllBytes(file)));
        } catch (NoSuchFileException missing) {
            return Optional.empty();
        }
    }

    /** Whether both have the same bytes, or both are missing. */
    static boolean areSame(Optional<FileContent> one, Optional<FileContent> other) {
        return Arrays.equals(
                one.map(content -> content.bytes).orElse(null),
                other.map(content -> content.bytes).orElse(null));
    }

    byte[] bytes() {
        return bytes.clone();
    }

    /** In hexadecimal digits. */
    String fingerprint() {
        String known = sha256;
        if (known == null) {
            known = HexFormat.of().formatHex(Sha256.digest().digest(bytes));
            sha256 = known;
        }
        return known;
    }

    /** As text; a file that is not in UTF-8 is taken for Latin-1, so that what is kept of it loses no letter. */
    String text() {
        // A decoder takes three times the memory.
        String text = new String(bytes, StandardCharsets.UTF_8);
        if (text.indexOf(REPLACEMENT) < 0) {
            return text;
        }
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException other) {
            return new String(bytes, StandardCharsets.ISO_8859_1);
        }
    }
}
