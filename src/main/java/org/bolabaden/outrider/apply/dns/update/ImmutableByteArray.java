package org.bolabaden.outrider.apply.dns.update;

import java.nio.charset.StandardCharsets;

/**
 * An immutable sequence of bytes.
 *
 * @param latin1 one character for each byte, which makes equality easy
 */
record ImmutableByteArray(String latin1) {
    static ImmutableByteArray of(byte[] value) {
        return new ImmutableByteArray(new String(value, StandardCharsets.ISO_8859_1));
    }

    /** Returns the bytes in a new array. */
    byte[] array() {
        return latin1.getBytes(StandardCharsets.ISO_8859_1);
    }

    @Override
    public String toString() {
        return latin1.length() + " bytes";
    }
}
