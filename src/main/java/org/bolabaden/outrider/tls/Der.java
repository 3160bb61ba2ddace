package org.bolabaden.outrider.tls;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.util.stream.Stream;

/** The little of DER (X.690) that wrapping a key and writing a placeholder certificate take. Pure. */
public final class Der {
    public static final int SEQUENCE = 0x30;
    public static final int OCTETS = 0x04;

    private static final int SHORT_LENGTHS = 0x80;

    private Der() {}

    /** The tag, the length, and the parts one after the other. */
    public static byte[] element(int tag, byte[]... parts) {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        Stream.of(parts).forEach(content::writeBytes);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        byte[] length = BigInteger.valueOf(content.size()).toByteArray();
        // One bit more than the number needs would be a byte too many, and DER takes the shortest form alone.
        int skipped = length[0] == 0 && length.length > 1 ? 1 : 0;
        if (content.size() >= SHORT_LENGTHS) {
            out.write(SHORT_LENGTHS | (length.length - skipped));
        }
        out.write(length, skipped, length.length - skipped);
        out.writeBytes(content.toByteArray());
        return out.toByteArray();
    }
}
