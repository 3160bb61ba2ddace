package org.bolabaden.outrider.apply.dns.update;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/**
 * Encodes numbers and names for DNS messages (RFC 1035). Names are in lower case and have no trailing dot.
 *
 * <p>dnsjava is not used, because its mere presence on the class path replaces the resolver of the whole process.
 */
final class DnsWireFormat {
    private static final int MAX_NAME = 255;
    private static final int POINTER = 0xc0;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    DnsWireFormat u8(int value) {
        out.write(value);
        return this;
    }

    DnsWireFormat u16(int value) {
        return u8(value >> 8).u8(value);
    }

    DnsWireFormat u32(long value) {
        return u16((int) (value >> 16)).u16((int) value);
    }

    DnsWireFormat u48(long value) {
        return u16((int) (value >> 32)).u32(value);
    }

    DnsWireFormat bytes(byte[] value) {
        out.writeBytes(value);
        return this;
    }

    /** Writes bytes, preceded by their 16-bit length. */
    DnsWireFormat sized(byte[] value) {
        return u16(value.length).bytes(value);
    }

    DnsWireFormat name(String name) {
        for (String label : name.toLowerCase(Locale.ROOT).split("\\.", -1)) {
            byte[] text = label.getBytes(StandardCharsets.US_ASCII);
            if (text.length > 0) {
                u8(text.length).bytes(text);
            }
        }
        return u8(0);
    }

    byte[] toBytes() {
        return out.toByteArray();
    }

    /** Reads a name, which may continue elsewhere in the message through a compression pointer. */
    static String name(ByteBuffer in) throws IOException {
        StringBuilder name = new StringBuilder();
        ByteBuffer at = in;
        // Each pointer must lead backwards, so that no message can cause an endless loop.
        int before = in.position();
        for (int length = at.get() & 0xff; length != 0; length = at.get() & 0xff) {
            if ((length & POINTER) == POINTER) {
                int target = ((length & ~POINTER) << 8) | (at.get() & 0xff);
                if (target >= before) {
                    throw new IOException("the DNS response is malformed: a compression pointer points forwards");
                }
                before = target;
                at = in.duplicate().position(target);
                continue;
            }
            byte[] label = new byte[length];
            at.get(label);
            name.append(name.isEmpty() ? "" : ".").append(new String(label, StandardCharsets.ISO_8859_1));
            if (name.length() > MAX_NAME) {
                throw new IOException("the DNS response is malformed: a name in it is too long");
            }
        }
        return name.toString().toLowerCase(Locale.ROOT);
    }
}
