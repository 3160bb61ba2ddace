package org.bolabaden.outrider.core.config.load;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.SortedMap;
import org.bolabaden.outrider.support.files.Sha256;

/**
 * Computes a registry's version: a short hash that is equal on every node that has the same files under the same names.
 */
final class ContentHash {
    private static final int SHOWN_DIGITS = 12;

    private ContentHash() {}

    static String of(SortedMap<String, byte[]> contents) {
        MessageDigest digest = Sha256.digest();
        contents.forEach((name, bytes) -> {
            // The lengths are hashed too, so that the boundaries between names and contents are unambiguous.
            byte[] nameBytes = name.getBytes(StandardCharsets.UTF_8);
            digest.update(ByteBuffer.allocate(8)
                    .putInt(nameBytes.length)
                    .putInt(bytes.length)
                    .flip());
            digest.update(nameBytes);
            digest.update(bytes);
        });
        return HexFormat.of().formatHex(digest.digest()).substring(0, SHOWN_DIGITS);
    }
}
