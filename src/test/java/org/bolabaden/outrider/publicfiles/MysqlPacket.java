package org.bolabaden.outrider.publicfiles;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/** A packet of MySQL's protocol with fewer than 256 bytes. */
record MysqlPacket(int number, String payload) {

    static MysqlPacket readFrom(InputStream in) throws IOException {
        byte[] head = in.readNBytes(4);
        if (head.length < 4) {
            throw new EOFException();
        }
        return new MysqlPacket(
                head[3], new String(in.readNBytes(Byte.toUnsignedInt(head[0])), StandardCharsets.ISO_8859_1));
    }

    void writeTo(OutputStream out) throws IOException {
        out.write(((char) payload.length() + "\0\0" + (char) number + payload).getBytes(StandardCharsets.ISO_8859_1));
    }
}
