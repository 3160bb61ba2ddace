package org.bolabaden.outrider.support.tls;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.util.stream.Stream;

/**
 * Encodes the small part of DER (X.690) that is needed to wrap a key and to write a placeholder certificate or a
 * signing request.
 *
 * <p>Bouncy Castle 1.87 in its place compiles natively, but adds 4 MB of code and its tables to the executable. The build
 * with it was 5.8 % larger.
 */
public final class Der {
    public static final int SEQUENCE = 0x30;
    public static final int OCTETS = 0x04;

    private static final int SHORT_LENGTHS = 0x80;

    private Der() {}

    /** Encodes one element: the tag, the length, and the parts one after the other. */
    public static byte[] element(int tag, byte[]... parts) {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        Stream.of(parts).forEach(content::writeBytes);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        byte[] length = BigInteger.valueOf(content.size()).toByteArray();
        // Skip the leading zero that BigInteger adds for its sign bit, because DER allows only the shortest form of a
        // length.
        int skipped = length[0] == 0 && length.length > 1 ? 1 : 0;
        if (content.size() >= SHORT_LENGTHS) {
            out.write(SHORT_LENGTHS | (length.length - skipped));
        }
        out.write(length, skipped, length.length - skipped);
        out.writeBytes(content.toByteArray());
        return out.toByteArray();
    }
}
